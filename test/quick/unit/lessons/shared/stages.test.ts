import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { notes } from '../../../../../lessons/shared/project-notes.ts';
import { CHAT, RAFT, REPLICATED_STORE, WORK_QUEUE } from '../../../../../lessons/shared/projects.ts';
import { anchorsOfBook, checkStages } from '../../../../../scripts/course/checks.ts';
import { inline } from '../../../../../src/cli/output/inline.ts';
import { projectTree } from '../../../../../src/course/derive/derive-tree.ts';
import { availableSessions, sessionFolder } from '../../../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { loadStages } from '../../../../../src/verify/load-checks.ts';
import { helpWith } from '../../../../../src/verify/report/help.ts';

/** Two lines beside a label, in 80 columns. */
const NOTE_CHARACTERS = 125;

async function textsIn(folder: string, name: RegExp): Promise<[file: string, text: string][]> {
  const files = (await readdir(packagePath(folder), { recursive: true })).filter((file) => name.test(file));
  return Promise.all(
    files.map(async (file) => [file, await readFile(join(packagePath(folder), file), 'utf8')]),
  );
}

test.each(await availableSessions())(
  'the stages of session %i begin small, and fit the screen',
  async (session) => {
    const stages = await loadStages(session);
    expect(stages.slice(0, 2).map(({ id }) => id)).toEqual(['listens', 'health']);
    expect(stages.findIndex(({ id }) => id === 'stops-politely')).toBeGreaterThan(stages.length / 2);
    expect((await checkStages(session)).map(({ message }) => message)).toEqual([]);
  },
);

test('a project gets the second hint in its own words and language, and a whole program gets none', async () => {
  const failure = { hints: ['Who voted?', 'Look at onRequestVoteResponse.', 'Look at votedFor.'] } as const;
  const [inProject, inProgram] = [await loadStages(8, 'project'), await loadStages(8)];
  expect(helpWith(inProject[2]!, failure, ['python'])).toEqual(['Who voted?', 'Look at voted_for.']);
  expect(helpWith(inProgram[2]!, failure, ['python'])).toEqual(['Who voted?', '']);
});

const LITERAL = String.raw`(?:'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\x60[^\n]*\x60)`;
/** A list of two or three texts, each on its own line. */
const HINTS = String.raw`\[\n\s*(?<nudge>${LITERAL}),\n\s*(?<where>${LITERAL}),\n\s*(?:(?<inProject>${LITERAL}),\n\s*)?\]`;

const names = (text: string) => text.match(/\b[a-z]+(?:[A-Z][a-z]+)+\b/g) ?? [];
const withoutValues = (literal: string) => literal.replace(/\$\{.*?\}+/g, '');

test.each([
  { system: 'workqueue', project: WORK_QUEUE },
  { system: 'store', project: REPLICATED_STORE },
  { system: 'chat', project: CHAT },
  { system: 'consensus', project: RAFT },
] as const)('the hints and notes of $project.title name only what it has', async ({ system, project }) => {
  const code = (await projectTree('typescript', project)).values();
  const contract = (await textsIn('book/src/promises', /\.md$/)).map(([, text]) => text);
  const known = new Set([...code, ...contract].flatMap(names));
  const folders = [system, ...project.sessions.map((session) => `${sessionFolder(session)}/checks`)];
  const sources = await textsIn('lessons', new RegExp(`^(${folders.join('|')})/.*\\.ts$`));
  const inSources = sources.flatMap(([, source]) =>
    [...source.matchAll(new RegExp(HINTS, 'g'))].map(({ groups }) => groups!.inProject ?? groups!.where!),
  );
  const stages = (await Promise.all(project.sessions.map((each) => loadStages(each, 'project')))).flat();
  const ofStages = stages.map(({ hints }) => hints[2] ?? hints[1]);
  const ownNotes = notes[system]!;
  const texts = [...inSources.map(withoutValues), ...ofStages, ...Object.values(ownNotes)];
  const isForeign = (text: string) => names(text).some((name) => !known.has(name)) || /\bprovide/.test(text);
  expect(texts.filter(isForeign)).toEqual([]);

  const sections = stages.map(({ chapter }) => chapter.replace('promises/', ''));
  expect(Object.keys(ownNotes).filter((section) => !sections.includes(section))).toEqual([]);
  expect(Object.values(ownNotes).filter((note) => inline(note).length > NOTE_CHARACTERS)).toEqual([]);
});

test('properties, failures, and nudges never name our code, which not every learner has', async () => {
  const all = async (folder: string, name: RegExp) =>
    (await textsIn(folder, name)).flatMap(([, text]) => names(text));
  const inContract = new Set(await all('book/src/promises', /\.md$/));
  const ours = new Set(
    (await all('solutions', /^(?!node_modules).*\.ts$/)).filter((name) => !inContract.has(name)),
  );
  const field = String.raw`\b(?:property|expected|seen|impact|hints):\s*\[?(?<text>${LITERAL})`;
  const shown = new RegExp(`${HINTS}|${field}`, 'g');
  const sources = await textsIn('lessons', /^(?!.*(functions|predictions|lesson\.ts|incident\.ts)).*\.ts$/);
  const texts = sources.flatMap(([file, source]) =>
    [...source.matchAll(shown)].map(
      ({ groups }) => `${file}: ${withoutValues(groups!.nudge ?? groups!.text!)}`,
    ),
  );
  expect(texts.length).toBeGreaterThan(500);
  const namesOurCode = (text: string) =>
    names(text).some((name) => ours.has(name)) ||
    /: .*(\bprovided\b|TODO|\w\.(ts|py)\b|\bexercise)/.test(text);
  expect(texts.filter(namesOurCode)).toEqual([]);
});

test('only the Raft and store projects get random runs, right before the bad day, and each rule has its section', async () => {
  const anchors = await anchorsOfBook();
  for (const session of await availableSessions()) {
    expect((await loadStages(session)).filter(({ randomRuns }) => randomRuns)).toEqual([]);
    const { randomRuns } = (await loadStages(session, 'project')).at(-2)!;
    expect(randomRuns !== undefined).toBe([4, 5, 8, 9, 10].includes(session));
    for (const { chapter } of Object.values(randomRuns?.rules ?? {})) {
      const [page, anchor] = chapter.split('#');
      expect(anchors.get(page!)).toContain(anchor);
    }
  }
});
