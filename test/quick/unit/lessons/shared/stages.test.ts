import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { anchorsOfBook, checkStages } from '../../../../../scripts/course/checks.ts';
import { availableSessions } from '../../../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { loadStages } from '../../../../../src/verify/load-checks.ts';
import { helpWith } from '../../../../../src/verify/report/help.ts';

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

test("a stage's second hint is from the contract, even if the failure brings its own", async () => {
  const stage = (await loadStages(8)).find(({ id }) => id === 'counts-the-votes')!;
  const hints = helpWith(stage, { hints: ['Who voted?', 'Look at onRequestVoteResponse.'] }, ['typescript']);
  expect(hints).toEqual(['Who voted?', expect.stringContaining('A candidate becomes the leader')]);
});

test('properties, failures, and nudges never name our code, which not every learner has', async () => {
  const names = (text: string) => text.match(/\b[a-z]+(?:[A-Z][a-z]+)+\b/g) ?? [];
  const all = async (folder: string, name: RegExp) =>
    (await textsIn(folder, name)).flatMap(([, text]) => names(text));
  const inContract = new Set(await all('book/src/promises', /\.md$/));
  const ours = new Set(
    (await all('solutions', /^(?!node_modules).*\.ts$/)).filter((name) => !inContract.has(name)),
  );
  const literal = String.raw`(?:'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\x60[^\n]*\x60)`;
  // A pair of hints is a list of two texts, each on its own line.
  const nudge = String.raw`\[\n\s*(${literal}),\n\s*${literal},\n\s*\]`;
  const shown = new RegExp(
    String.raw`${nudge}|\b(?:property|expected|seen|impact|hints):\s*\[?(${literal})`,
    'g',
  );
  const sources = await textsIn('lessons', /^(?!.*(functions|predictions|lesson\.ts)).*\.ts$/);
  const texts = sources.flatMap(([file, source]) =>
    [...source.matchAll(shown)].map(
      (match) => `${file}: ${(match[1] ?? match[2]!).replace(/\$\{.*?\}+/g, '')}`,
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
