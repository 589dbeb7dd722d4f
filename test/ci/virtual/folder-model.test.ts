/** Walks a course folder through random steps, on two laptops. For a longer search, set DSC_WALKS to the number of walks. */

import { existsSync } from 'node:fs';
import { appendFile, cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shard } from '../../../accuracy/shard.ts';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { isStandIn, UNFINISHED } from '../../../src/course/derive/stand-in.ts';
import {
  courseLanguages,
  exerciseFile,
  LANGUAGES,
  type Language,
} from '../../../src/course/lessons/languages.ts';
import type { Lesson } from '../../../src/course/lessons/lesson.ts';
import { loadLesson, loadLessons } from '../../../src/course/lessons/sessions.ts';
import { installNodePackages } from '../../../src/course/workspace/node-packages.ts';
import { readProgress, sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { completeWorkspace, reset, scaffold } from '../../../src/course/workspace/scaffold.ts';
import { exercisePaths } from '../../../src/course/workspace/track.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { createTemporaryFolder } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { createEnvironment, inEnvironment, pythonEnvironment } from '../../../src/machine/python.ts';
import { codeFolders, findTarget } from '../../../src/session/session-target.ts';
import { findUnfinished } from '../../../src/session/unfinished-work.ts';
import { requireUsableCode } from '../../../src/session/usable-code.ts';
import { codeVersion, listSourceFiles } from '../../../src/stack/code-version.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { commit, git, solve } from '../../support/learner.ts';
import { repeats } from '../../support/repeats.ts';
import { judgeFunctions } from '../../support/virtual-time.ts';

const WALKS = Number(process.env.DSC_WALKS ?? 1);
const WALK_WITHIN_MS = 600_000;

const lessons = await loadLessons();
const EXERCISES = lessons.flatMap((lesson) => exercisePaths(lesson, LANGUAGES));
const root = createTemporaryFolder('walks');
const workers = new Workers();
const python = await pythonEnvironment(() => {});

beforeAll(async () => {
  const [ruff] = /ruff==[\d.]+/.exec(await readFile(packagePath('python/pyproject.toml'), 'utf8'))!;
  await createEnvironment(python, join(root, 'tools'), [ruff]);
  await installNodePackages(root);
});

afterAll(async () => {
  await workers.close();
  await rm(root, { recursive: true });
});

/** A course folder, and what has to be true of it. */
interface Laptop {
  folder: string;
  /** A word from each line that the learner wrote. */
  written: Set<string>;
  passed: Set<number>;
}

/** The learner sits at the laptop `here`. */
interface Model {
  here: Laptop;
  other: Laptop;
  lines: number;
}

type Step = fc.AsyncCommand<Model, undefined>;
type Place = { folder: string; lesson: Lesson; language: Language };

async function placeOf({ folder }: Laptop): Promise<Place> {
  const { lesson, languages } = await findTarget(folder);
  return { folder, lesson, language: courseLanguages(languages)[0] };
}

function step(name: string, act: (place: Place, model: Model) => Promise<unknown>): Step {
  return {
    toString: () => name,
    check: () => true,
    async run(model) {
      await act(await placeOf(model.here), model);
      await expectNothingLost(model.here);
      await expectWorkingCode(await placeOf(model.here));
    },
  };
}

const start = (session: number) =>
  step(`start ${session}`, async (place) => moveTo({ ...place, lesson: await loadLesson(session) }));

const move = (by: number) =>
  step(`move by ${by}`, (place) =>
    moveTo({ ...place, lesson: lessons[place.lesson.number - 1 + by] ?? place.lesson }),
  );

const switchLanguage = step('switch language', (place) =>
  moveTo({ ...place, language: place.language === 'python' ? 'typescript' : 'python' }),
);

const pass = step('solve and pass', async ({ folder, lesson, language }, model) => {
  await solve(folder, lesson, language);
  // Pasting over a function can take a comment with it.
  model.here.written = await learnersWords(folder);
  for (const path of exercisePaths(lesson, [language])) await addLine(model, path, 'code');
  await updateProgress(folder, (progress) => {
    sessionProgress(progress, lesson.number).passedAt ??= new Date().toISOString();
  });
  model.here.passed.add(lesson.number);
});

const startOver = step('reset', async ({ folder, lesson, language }) => {
  const own = exercisePaths(lesson, [language]);
  const others = (await learnersWork(folder)).filter(([path]) => !own.includes(path));
  await reset(folder, lesson);
  expect(await learnersWork(folder)).toEqual(others);
  for (const path of own) expect(await readFile(join(folder, path), 'utf8')).toContain('TODO(session');
});

const edit = (kind: 'comment' | 'code', every: number) =>
  step(`add ${kind} to one file in ${every}`, async ({ lesson, language }, model) => {
    const paths = [...(await solutionOf(language, lesson.number)).keys()].filter(isCode);
    const chosen = paths.filter((_, index) => (index + model.lines) % every === 0);
    for (const path of chosen) await addLine(model, `${language}/${path}`, kind);
  });

const format = step('format', async ({ folder, language }) => {
  const run = execa({ cwd: folder });
  if (language === 'typescript') return run`${packagePath('node_modules/.bin/prettier')} --write .`;
  const ruff = inEnvironment(join(root, 'tools'), 'ruff');
  await run`${ruff} check --fix-only --select F,I`;
  return run`${ruff} format --line-length 88`;
});

const stash = step('stash and pop', async ({ folder }, model) => {
  if ((await git(folder, 'status', '--porcelain')) === '') return;
  await git(folder, 'stash', '--include-untracked');
  await expectWorkingCode(await placeOf(model.here));
  await git(folder, 'stash', 'pop');
});

const clone = step('clone', async (_, model) => {
  model.here = await cloneOf(model.here);
  await moveTo(await placeOf(model.here));
});

const switchLaptop = step('switch laptop', async (_, model) => {
  await commit(model.here.folder);
  [model.here, model.other] = [model.other, model.here];
});

const pull = (side: 'ours' | 'theirs') =>
  step(`pull, and take ${side} in a conflict`, async ({ folder }, { here, other }) => {
    await commit(folder);
    await git(folder, 'pull', '--no-rebase', '--no-edit', other.folder, 'main').catch(async () => {
      const conflicts = (await git(folder, 'diff', '--name-only', '--diff-filter=U')).split('\n');
      expect(conflicts.filter((path) => path.startsWith('dsc'))).toEqual([]);
      // Unlike `checkout --theirs`, this also works if that side has deleted the file.
      await git(folder, 'add', '--all');
      await git(folder, 'restore', '--source', side === 'ours' ? 'HEAD' : 'MERGE_HEAD', '--', ...conflicts);
      await commit(folder);
    });
    // What the learner drops in a conflict isn't dsc's doing.
    here.written = await learnersWords(folder);
    for (const session of other.passed) here.passed.add(session);
    await moveTo(await placeOf(here));
  });

async function moveTo({ folder, lesson, language }: Place): Promise<void> {
  const work = await learnersWork(folder);
  const setAside = (await findUnfinished(folder, lesson, [language])).map(({ path }) => path);
  await scaffold(folder, lesson, [language], { setAside });
  expect(await learnersWork(folder)).toEqual(work);
  const files = await readSourceFiles(folder);
  await scaffold(folder, lesson, [language]);
  expect(await readSourceFiles(folder), 'a second start changes nothing').toEqual(files);
}

async function cloneOf(laptop: Laptop): Promise<Laptop> {
  await commit(laptop.folder);
  const folder = await mkdtemp(`${laptop.folder}-`);
  await git(root, 'clone', '--config=core.autocrlf=true', laptop.folder, folder);
  await completeWorkspace(folder, (await placeOf(laptop)).lesson);
  expect(await git(folder, 'status', '--porcelain')).toBe('');
  // Git ignores backups/, so what's only in there stays on the first laptop.
  const inCode = await Promise.all(LANGUAGES.map((language) => learnersWords(join(laptop.folder, language))));
  const written = new Set(inCode.flatMap((words) => [...words]));
  return { folder, written, passed: new Set(laptop.passed) };
}

async function addLine(model: Model, path: string, kind: 'comment' | 'code'): Promise<void> {
  model.lines += 1;
  const word = `mine_${model.lines}`;
  const lines = path.endsWith('.py')
    ? { comment: `# ${word}`, code: `${word} = 1` }
    : { comment: `// ${word}`, code: `const ${word} = 1;` };
  await appendFile(join(model.here.folder, path), `${lines[kind]}\n`);
  model.here.written.add(word);
}

const isCode = (path: string) => /\.(ts|py)$/.test(path);

/** The relative path and the text of each source file. */
async function readSourceFiles(folder: string): Promise<[string, string][]> {
  const paths = await listSourceFiles(folder);
  return Promise.all(paths.map(async (path) => [path, await readFile(join(folder, path), 'utf8')]));
}

async function learnersWords(folder: string): Promise<Set<string>> {
  const files = await readSourceFiles(folder);
  return new Set(files.flatMap(([, text]) => text.match(/mine_\d+/g) ?? []));
}

/** The exercise files with code by the learner. A backup isn't enough for these: they have to be in place, or set aside. */
async function learnersWork(folder: string): Promise<[string, string][]> {
  const files = new Map(await readSourceFiles(folder));
  return EXERCISES.flatMap((path): [string, string][] => {
    const versions = [files.get(path) ?? '', files.get(path + UNFINISHED) ?? ''];
    const own = versions.find((text) => /mine_\d+ =/.test(text) && !isStandIn(text));
    return own ? [[path, own]] : [];
  });
}

async function expectNothingLost({ folder, written, passed }: Laptop): Promise<void> {
  expect(await learnersWords(folder)).toEqual(written);
  const { sessions } = await readProgress(folder);
  expect(new Set(lessons.flatMap(({ number }) => (sessions[number]?.passedAt ? number : [])))).toEqual(
    passed,
  );
}

/** The code that has already passed. Many steps don't change it. */
const judged = new Set<string>();

async function expectWorkingCode({ folder, lesson, language }: Place): Promise<void> {
  const target = await findTarget(folder);
  await completeWorkspace(folder, lesson);
  await requireUsableCode(target);
  const copy = await mkdtemp(`${folder}-solved-`);
  const code = join(copy, language);
  await cp(join(folder, language), code, { recursive: true });
  for (const each of lessons.slice(0, lesson.number)) {
    const isThere = exercisePaths(each, [language]).every((path) => existsSync(join(copy, path)));
    if (isThere) await solve(copy, each, language);
  }
  const version = `${lesson.number} ${await codeVersion(code)}`;
  if (judged.has(version)) return;

  // Another session's provided code can load, and pass the function checks, but still break a cluster.
  const words = (text: string) =>
    text
      .replace(/^.*(mine_\d+|@dsc-stand-in.*\n).*$/gm, '')
      .match(/\w+/g)
      ?.sort();
  for (const [path, text] of await solutionOf(language, lesson.number)) {
    if (!isCode(path) || !path.startsWith(lesson.system)) continue;
    expect(words(await readFile(join(code, path), 'utf8')), path).toEqual(words(text));
  }
  if (language === 'python') await execa(python, ['-Bc', `import ${lesson.system}.main`], { cwd: code });
  else await execa(process.execPath, [join(code, exerciseFile(`${lesson.system}/main`, language))]);
  const functions = await loadFunctions(lesson.number, language);
  const { results } = await judgeFunctions(
    { ...target, languages: courseLanguages(target.languages), code: codeFolders(copy) },
    functions,
    workers,
  );
  expect(results).toMatchObject(functions.map(({ id }) => ({ id, outcome: { kind: 'passed' } })));
  judged.add(version);
}

async function walk(session: number, language: Language, steps: Iterable<Step>): Promise<void> {
  const home = await mkdtemp(join(root, 'walk-'));
  const folder = await createWorkspace(join(home, 'course'), [language]);
  await scaffold(folder, await loadLesson(session), [language]);
  const here: Laptop = { folder, written: new Set(), passed: new Set() };
  const model = { here, other: await cloneOf(here), lines: 0 };
  await fc.asyncModelRun(() => ({ model, real: undefined }), steps);
  await rm(home, { recursive: true });
}

const anySession = fc.integer({ min: 1, max: lessons.length });
const anySteps = fc.commands(
  [
    anySession.map(start),
    fc.constantFrom(1, 1, 2).map(move),
    fc.constantFrom(1, -1, -1, -2).map(move),
    fc.constant(pass),
    fc.constant(format),
    fc.constant(startOver),
    fc.tuple(fc.constantFrom('comment', 'code'), fc.constantFrom(1, 3, 7)).map((how) => edit(...how)),
    fc.constantFrom(switchLanguage, stash, clone),
    fc.constant(switchLaptop),
    fc.constantFrom('ours', 'theirs').map(pull),
  ],
  { maxCommands: 16, size: 'max' },
);

test(
  'after any steps, nothing that the learner wrote is lost, and the code works with our functions',
  () =>
    fc.assert(fc.asyncProperty(anySession, fc.constantFrom(...LANGUAGES), anySteps, walk), {
      numRuns: WALKS,
      seed: shard(),
    }),
  WALKS * WALK_WITHIN_MS,
);

const KNOWN_WALKS: [string, number, Language, Step[]][] = [
  ['a note in provided files, and reset', 8, 'typescript', [pass, edit('comment', 1), move(1), startOver]],
  ['Prettier, and going back', 8, 'typescript', [format, move(1), pass, move(-1), move(1)]],
  ['going back to the first store', 4, 'typescript', [move(-1)]],
  ['reset, and a clone', 1, 'typescript', [pass, startOver, edit('code', 3), clone]],
  ['unfinished work, and a clone', 8, 'python', [edit('code', 1), move(1), format, clone, move(-1)]],
  ['Ruff', 6, 'python', [format, move(1)]],
  ['laptops that go opposite ways', 9, 'python', [move(-1), pass, switchLaptop, move(1), pull('theirs')]],
  [
    'work on files that the other laptop removed',
    10,
    'typescript',
    [move(-2), switchLaptop, pass, pull('ours')],
  ],
  ['pulling the removal of files', 10, 'python', [move(-2), switchLaptop, pass, pull('theirs'), start(10)]],
];

test.each(repeats(KNOWN_WALKS))('the same is true after %s', (_, session, language, steps) =>
  walk(session, language, steps),
);
