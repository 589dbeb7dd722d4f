import { readFile } from 'node:fs/promises';
import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { checkTasks } from '../../../../../scripts/course/tasks.ts';
import { writesIn } from '../../../../../src/book/directives/write.ts';
import { piecesOf } from '../../../../../src/book/pages/page.ts';
import { terminalPage } from '../../../../../src/book/pages/terminal.ts';
import type { Context } from '../../../../../src/cli/context.ts';
import { renderChecks } from '../../../../../src/cli/session/session-details.ts';
import { type Started, welcome } from '../../../../../src/cli/session/welcome.ts';
import { deriveTree } from '../../../../../src/course/derive/derive-tree.ts';
import { loadTasks } from '../../../../../src/course/derive/tasks.ts';
import { exerciseFile, LANGUAGES, type Language } from '../../../../../src/course/lessons/languages.ts';
import type { Lesson } from '../../../../../src/course/lessons/lesson.ts';
import { loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../../../src/course/workspace/track.ts';
import { writeTree } from '../../../../../src/machine/files/files.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { loadFunctions } from '../../../../../src/verify/functions/load-functions.ts';
import { findToWrite } from '../../../../../src/verify/report/to-write.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const lessons = await loadLessons();

const readPage = (page: string) => readFile(packagePath('book', 'src', page), 'utf8');

test.each(lessons)('the book asks for each function of session $number', async ({ number }) => {
  expect(await checkTasks(number)).toEqual([]);
});

const SEND = '{{#write sendWithRetry deadlines}}\n';
const RECEIVE = '{{#write receive duplicates}}\n';

test.each<[string, (page: string) => string, string]>([
  ['is missing', (page) => page.replace(RECEIVE, ''), 'but it has backoffMs, sendWithRetry'],
  ['is there twice', (page) => page.replace(RECEIVE, RECEIVE + RECEIVE), 'receive, receive'],
  ['is out of order', (page) => page.replace(SEND, '').replace(RECEIVE, RECEIVE + SEND), 'receive, sendWith'],
  ["isn't taught yet", (page) => page.replace(RECEIVE, '').replace(SEND, SEND + RECEIVE), 'explains receive'],
  ['follows our version', (page) => page.replace(RECEIVE, '') + RECEIVE, 'before the page shows our'],
])('check:course reports a task that %s', async (_, change, message) => {
  const problems = await checkTasks(1, async (page) =>
    page.includes('02-') ? change(await readPage(page)) : readPage(page),
  );
  expect(problems).toMatchObject([{ message: expect.stringContaining(message) }]);
});

test("in the terminal, a task follows what explains it, in the reader's language", async () => {
  const reader = { language: 'python', withSolution: false, anchor: 'write-write' } as const;
  const text = await terminalPage('data-store/05-cap-theorem.md', reader);
  expect(text).toMatch(/^### CP: require a quorum\n/);
  expect(text.match(/Now write `\w+`/g)).toEqual(['Now write `write`']);
  expect(text).toMatch(/> - The error `_unconfirmed`.*`python\/store\/partitioned\/coordinator\.py`[^\n]*$/s);
});

test.each(LANGUAGES)("in %s, what dsc asks for leads through the book's tasks", async (language) => {
  for (const lesson of lessons) {
    const folder = await temporaryFolder();
    const run = { lesson, languages: [language], code: { typescript: folder, python: folder } };
    const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
    const functions = await loadFunctions(lesson.number, language);
    const places: string[] = [];
    for (const { id, file } of lesson.exercises) {
      const path = exerciseFile(file, language);
      const lines = starter.get(path)!.split('\n');
      const own = functions.filter(({ exercise }) => exercise === id).map((each) => each.id);
      const names: string[] = [];
      for (const judged of own) {
        const reached = {
          unwritten: [id],
          stubFrames: lines.flatMap((text, index) =>
            text.includes(`not implemented: ${id}`) ? [[{ file: path, line: index + 1 }]] : [],
          ),
        };
        await writeTree(folder, new Map([[path, lines.join('\n')]]));
        const { name, place, chapter } = (await findToWrite(reached, run, judged))!;
        names.push(name);
        places.push(chapter);
        lines[Number(place.split(':').at(-1)) - 1] = '';
      }
      expect(names.sort()).toEqual(own.sort());
    }
    const inBook = lesson.chapters.map(async (page) =>
      writesIn(piecesOf(await readPage(page))).map(({ anchor }) => `${page}#${anchor}`),
    );
    expect(places).toEqual((await Promise.all(inBook)).flat());
  }
});

const PAGE = { paint: new Chalk({ level: 0 }), width: Infinity };

/** The lines below "You write" at a session's start. */
async function youWrite(lesson: Lesson, language: Language): Promise<string[]> {
  const languages = [language];
  const started = { lesson, languages, before: languages, track: GUIDED, here: '.', notes: [] };
  const opening = await welcome({ ...started, written: { ignored: [] } } as unknown as Started, PAGE);
  return opening.slice(opening.indexOf('You write') + 1, -1);
}

test.each(lessons)(
  'session $number lists each file once, and its functions in the order in which dsc asks',
  async (lesson) => {
    const tasks = await loadTasks([lesson]);
    const names = tasks.map(({ name }) => name);
    const files = [...new Set(tasks.map(({ file }) => file))];
    const namesIn = (wanted) => tasks.filter(({ file }) => file === wanted).map(({ name }) => name);
    expect(await youWrite(lesson, 'typescript')).toEqual(
      files.flatMap((file) => [expect.stringContaining(file), `    ${namesIn(file).join(', ')}`]),
    );

    const [, ...rows] = await renderChecks(lesson.number, {
      ...PAGE,
      cwd: await temporaryFolder(),
    } as Context);
    expect(rows.slice(0, names.length).map((row) => /\w+/.exec(row)![0])).toEqual(names);
  },
);

test("a start names each function below its file, in the learner's language", async () => {
  expect((await youWrite(lessons[3]!, 'python')).slice(0, 4)).toEqual([
    '  python/store/replicated/write.py',
    '    write, majority_index',
    '  python/store/replicated/election.py',
    '    observe_term',
  ]);
});

test('a function that is left over from an earlier session comes first', async () => {
  const folder = await temporaryFolder();
  await writeTree(folder, await deriveTree('typescript', { session: 8, kind: 'starter' }));
  const run = {
    lesson: lessons[8]!,
    languages: ['typescript'] as const,
    code: { typescript: folder, python: folder },
  };
  expect(await findToWrite({ unwritten: ['append-entries', 'count-votes'] }, run)).toMatchObject({
    name: 'onRequestVoteResponse',
    chapter: expect.stringContaining('13-raft'),
  });
});
