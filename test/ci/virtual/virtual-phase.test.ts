import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { composeFile } from '../../../src/course/workspace/compose-folder.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { isProblem, statusOf } from '../../../src/verify/outcome.ts';
import type { Job, JobResult } from '../../../src/verify/pool/jobs.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { firstToExplain, notJudgedIn } from '../../../src/verify/result.ts';
import { type SimulatedOptions, verifySimulated } from '../../../src/verify/virtual/virtual-phase.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const lesson = await loadLesson(1);
const checks = await loadChecks(1);
const workers = new Workers(1);
afterAll(() => workers.close());

/** Runs these checks on our solution for session 1, with a change in `inbox.ts`. */
async function judge(
  ids: string[],
  change: (source: string) => string = (source) => source,
  more: Partial<SimulatedOptions> = {},
) {
  const folder = await temporaryFolder();
  await writeSolution(folder, 1);
  const file = join(folder, 'typescript/messaging/inbox.ts');
  await writeFile(file, change(await readFile(file, 'utf8')));
  return verifySimulated({
    track: GUIDED,
    lesson,
    checks: checks.filter(({ id }) => ids.includes(id)),
    languages: ['typescript'],
    code: { typescript: join(folder, 'typescript'), python: join(folder, 'python') },
    composeFile: composeFile(packagePath(), lesson),
    seed: 1,
    all: false,
    onEvent: () => {},
    signal: new AbortController().signal,
    workers,
    ...more,
  });
}

const forgetful = (source: string) => source.replace(/\.get\((\w+(?:\.\w+)?)\)/, ".get('other')");

test('a failure counts only if our own solution passes in the same world', async () => {
  const asked: unknown[] = [];
  const reference = (passed: boolean) => ({
    async passes(job: unknown) {
      asked.push(job);
      return passed;
    },
    passesWith: async () => false,
  });
  const failed = await judge(['echo-comes-back', 'paused-peer'], forgetful, {
    reference: reference(true),
  });
  expect(failed.results.map(({ outcome }) => statusOf(outcome))).toEqual(['pass', 'fail']);
  const unclear = await judge(['paused-peer'], forgetful, { reference: reference(false) });
  expect(unclear.verdict).toBe('inconclusive');
  expect(outcomeAs('inconclusive', unclear.results[0]).why).toContain('bug in dsc');
  expect(asked).toEqual([
    { id: 'paused-peer', seed: 1 },
    { id: 'paused-peer', seed: 1 },
  ]);
});

test("a syntax error in the Python file that was just saved comes before another function's mistake", async () => {
  const folder = await temporaryFolder();
  await writeSolution(folder, 1);
  const code = { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  const edit = async (file: string, from: string, by: string) => {
    const path = join(code.python, 'messaging', file);
    await writeFile(path, (await readFile(path, 'utf8')).replace(from, by));
  };
  await edit('inbox.py', 'def receive(', 'def receive((');
  await edit('retry.py', 'random.uniform(ceiling / 2, ceiling)', 'ceiling');
  const functions = (await loadFunctions(1, 'python')).toReversed();
  const { results } = await judge(['echo-comes-back'], undefined, { languages: ['python'], code, functions });
  expect(results.filter(({ outcome }) => isProblem(outcome))).toHaveLength(1);
  expect(outcomeAs('not-started', firstToExplain(results)).seen).toMatch(/inbox\.py:\d+.*SyntaxError/);
});

test('a check that can only be judged live keeps no other check from failing', async () => {
  const inconclusive: JobResult = {
    outcome: { kind: 'not-judged', reason: 'not-simulated', why: 'too many messages' },
    ms: 0,
    virtualMs: 0,
    events: [],
  };
  const judgeJob = (job: Job) =>
    job.id === 'echo-comes-back' ? Promise.resolve(inconclusive) : workers.judge(job);
  const { verdict, results } = await judge(['echo-comes-back', 'paused-peer'], forgetful, {
    workers: {
      setUp: workers.setUp.bind(workers),
      addCluster: workers.addCluster.bind(workers),
      judge: judgeJob,
      count: workers.count,
      runaway: workers.runaway,
    } as Workers,
  });
  expect(verdict).toBe('fail');
  expect(results.map(({ outcome }) => outcome.kind)).toEqual(['not-judged', 'broken']);
});

test("once a run has its verdict, it doesn't keep the workers busy", async () => {
  const one = new Workers(1);
  const judging = vi.spyOn(one, 'judge');
  await judge(['paused-peer', 'lost-response', 'handled-once'], forgetful, { workers: one });
  const jobs = await Promise.allSettled(judging.mock.results.map(({ value }) => value));
  await one.close();
  // The second job had already begun.
  expect(jobs.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected']);
});

test('code that Node cannot read fails with file and line, without any node', async () => {
  const { results } = await judge(
    ['says-it-is-there', 'echo-comes-back'],
    (source) => `const x = ;\n${source}`,
  );
  const [failure] = outcomeAs('not-started', results[0]).nodes;
  expect(failure!.error).toMatchObject({
    message: 'SyntaxError: Expression expected',
    place: { line: 1, column: 11 },
  });
  expect(notJudgedIn({ results })).toMatchObject([{ id: 'echo-comes-back', reason: 'not-reached' }]);
});

test('of several seeds, the first one that fails is reported', async () => {
  const workspace = await courseIn(await temporaryFolder(), '1');
  const run = await dsc(['verify', '--simulated', '--seed', '7', '--json'], workspace);
  expect(json(run)).toMatchObject({ verdict: 'fail', seed: 7 });
});

test('functions of earlier sessions are judged again, but only once everything is written', async () => {
  const later = await loadLesson(9);
  const firstFailure = async (kind: 'starter' | 'snapshot') => {
    const folder = await temporaryFolder();
    const tree = new Map(await deriveTree('typescript', { session: 9, kind }));
    const election = tree.get('consensus/election.ts')!;
    tree.set('consensus/election.ts', election.replace('  if (!data.voteGranted) return;\n', ''));
    await writeTree(folder, tree);
    const { results } = await judge([], undefined, {
      lesson: later,
      functions: await loadFunctions(9, 'typescript'),
      checks: await loadChecks(9),
      code: { typescript: folder, python: folder },
      composeFile: composeFile(packagePath(), later),
    });
    return results.find(({ outcome }) => isProblem(outcome));
  };
  expect(await firstFailure('starter')).toMatchObject({ outcome: { kind: 'to-write' } });
  expect(await firstFailure('snapshot')).toMatchObject({ id: 'onRequestVoteResponse' });
});

test("a field that one program adds to Object.prototype doesn't reach the next", async () => {
  await judge(
    ['echo-comes-back'],
    (source) => `${source}\nsetTimeout(() => { ({}).__proto__.left = {}; }, 1);`,
  );
  const strict = (source: string) => `${source}\nif ('left' in {}) throw new Error('polluted');`;
  expect((await judge(['echo-comes-back'], strict)).verdict).toBe('pass');
});
