import { readdirSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { exerciseFile, type Language } from '../../../src/course/lessons/languages.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { dsc } from '../../support/dsc.ts';
import { BROKEN, outcomeAs } from '../../support/outcomes.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => workers.close());

type Edit = [file: string, text: string | RegExp, by: string];

async function edit(folder: string, language: Language, edits: Edit[]): Promise<void> {
  for (const [file, text, by] of edits) {
    const path = join(folder, exerciseFile(file, language));
    const source = await readFile(path, 'utf8');
    expect(source).toMatch(text);
    await writeFile(path, source.replace(text, by));
  }
}

/** @returns the failure of a function, and the text of the line that it points at */
async function failureOf(session: number, id: string, language: Language, edits: Edit[]) {
  const code = await writtenSolution(session, { languages: [language] });
  await edit(code.code[language], language, edits);
  const check = (await loadFunctions(session, language)).find((each) => each.id === id)!;
  const failure = outcomeAs('wrong-function', (await judgeFunctions(code, [check], workers)).results[0]);
  const [, path, line] = /^(.*):(\d+)$/.exec(failure.blame.place)!;
  return {
    ...failure,
    ...failure.blame,
    culprit: failure.blame.culprit?.id,
    line: (await readFile(path!, 'utf8')).split('\n')[Number(line) - 1],
  };
}

const VOTES = 'consensus/election';
const BROKER = 'workqueue/broker';
const MERGE = 'store/partitioned/merge';

/** `complete` keeps the lease. `enqueue` is correct, but has its own style: a helper, a field, and other imports. */
const KEEPS_LEASE: Record<Language, Edit[]> = {
  typescript: [
    [BROKER, 'delete entry.lease;', ''],
    [BROKER, /import \{ sameJson.*/, "import { sameJson as same } from '../shared/json-body.ts';"],
    [BROKER, 'sameJson(known.task.payload', 'this.#same(known.task.payload'],
    [
      BROKER,
      'export class Broker {',
      '$&\n  #compared = 0;\n  #same(a, b) { this.#compared++; return same(a, b); }',
    ],
  ],
  python: [
    [BROKER, 'entry.lease = None', 'pass'],
    [BROKER, /import same_json/, '$& as same'],
    [BROKER, 'same_json(known.task.payload', 'self._same(known.task.payload'],
    [BROKER, '    async def enqueue', '    def _same(self, a, b):\n        return same(a, b)\n\n$&'],
  ],
};

test.each(repeats(['typescript', 'python'] as const))(
  'in %s, a method is blamed for what it does to another',
  async (language) => {
    const failure = await failureOf(2, 'fail', language, KEEPS_LEASE[language]);
    expect(failure).toMatchObject({ culprit: 'complete', line: expect.stringContaining(' complete(') });
    expect(failure.proof).toContain('`complete`');
    const own = await failureOf(2, 'complete', language, KEEPS_LEASE[language]);
    expect([failure.seen, failure.hints]).toEqual([own.seen, own.hints]);
  },
);

test.each(
  repeats([
    ['typescript', [MERGE, /(function merge.*\n)/, '$1  a.missing.field;\n']],
    ['python', [MERGE, /(def merge[\s\S]*?"""[\s\S]*?"""\n)/, '$1    return max(a, b)\n']],
  ] as [Language, Edit][]),
)(
  'in %s, a function in another file is blamed, and keeps the hint for its error',
  async (language, change) => {
    const failure = await failureOf(3, 'write', language, [change]);
    expect(failure).toMatchObject({ culprit: 'merge', place: expect.stringMatching(/merge\.\w+:\d+$/) });
    expect(change[2]).toBe(`$1${failure.line}\n`);
    expect(failure.hints).toBeDefined();
  },
);

test.each(
  repeats([
    ['the other functions are correct', [[VOTES, 'node.leader = null;', 'node.leader = null; // Not yet.']]],
    ['another one is wrong, too', [[VOTES, 'node.votedFor = null;', '']]],
    [
      "our versions don't load there",
      [[VOTES, /export (function becomeFollower.*)/, 'export { becomeFollower };\n$1']],
    ],
  ] as [string, Edit[]][]),
)('a wrong function keeps the blame if %s', async (_, edits) => {
  const failure = await failureOf(8, 'onRequestVote', 'typescript', [
    ...edits,
    [VOTES, 'return { voteGranted', 'return { voteGranted: true'],
  ]);
  expect(failure.culprit).toBe('onRequestVote');
  expect(failure.line).toContain('function onRequestVote(');
});

test('dsc hint is about the culprit, and shows our version of it only on request', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['python']);
  await writeSolution(workspace, 2);
  await edit(join(workspace, 'python'), 'python', KEEPS_LEASE.python);
  const run = async (...args: string[]) => (await dsc(args, workspace)).stdout;
  const { chapter } = (await loadFunctions(2, 'python')).find(({ id }) => id === 'complete')!;
  const report = await run('verify', '2', 'fail', '--seed', '1');
  expect(report).toContain('dsc hint complete');
  expect(report).toContain('The mistake is in `complete`');
  expect(report).toContain(chapter.split('#')[1]);
  expect(report).toContain('No lease holds a completed task');
  const second = await run('hint');
  expect(second).toContain('Remove entry.lease');
  expect(second).toContain('dsc hint complete --solution');
  expect(second).not.toContain('async def');
  const path = join(workspace, 'python/workqueue/broker.py');
  const before = await readFile(path, 'utf8');
  const ours = await run('hint', 'complete', '--solution');
  expect(ours.match(/^async def \w+/gm)).toEqual(['async def complete']);
  expect(ours).toContain('entry.lease = None');
  expect(await readFile(path, 'utf8')).toBe(before);
});

test('dsc hint follows the last run, even if another function failed before it', async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  for (const id of ['backoffMs', 'receive'])
    await keepResults(workspace, 1, [{ id, outcome: BROKEN, hints: [`Why ${id}?`, 'Look.'] }], false);
  expect((await dsc(['hint'], workspace)).stdout).toContain('Why receive?');
});

test('looking for the culprit in Python leaves no process running', async () => {
  const judge = () => failureOf(2, 'fail', 'python', KEEPS_LEASE.python);
  // A Python process runs for as long as its pipes are open.
  const openFiles = () => readdirSync('/proc/self/fd').length;
  await judge();
  const before = openFiles();
  await judge();
  await expect.poll(openFiles).toBeLessThanOrEqual(before);
});
