import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { simulate } from '../../../src/verify/virtual/bad-days.ts';
import { dsc, json } from '../../support/dsc.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import type { ReplayOutput, SimulateOutput } from '../../support/outputs.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers();
afterAll(() => workers.close());

/** A change that makes the broker forget to wait for the disk. */
const FORGETFUL = {
  file: 'workqueue/broker.ts',
  by: (source: string) => source.replaceAll('    await this.#tasks.sync();\n', ''),
};

const options = { workers, firstSeed: 1, onProgress: () => {}, signal: new AbortController().signal };

// One session of each system. `npm run accuracy -- bad-days` tries all sessions, and many more seeds.
test.each(repeats([1, 2, 5, 7, 10]))('the solution for session %i survives its bad days', async (session) => {
  const simulation = await writtenSolution(session);
  const { result, runs } = await simulate({ ...simulation, ...options, seeds: 2 });
  expect(result.results[0]?.outcome).toMatchObject({ kind: 'passed' });
  expect([result.verdict, runs]).toEqual(['pass', 2]);
});

test('a failure counts only if our solution passes with the same seed', async () => {
  const code = await writtenSolution(2, { change: FORGETFUL });
  const judge = (passes: boolean) =>
    simulate({
      ...code,
      ...options,
      seeds: 50,
      reference: { passes: async () => passes, passesWith: async () => false },
    });
  const { result } = await judge(true);
  expect(result.verdict).toBe('fail');
  expect(outcomeAs('broken', result.results[0]).seen).toBeTruthy();
  expect((await judge(false)).result).toMatchObject({ verdict: 'inconclusive', seed: result.seed });
});

test('it ends as soon as it is interrupted', async () => {
  const interrupted = new AbortController();
  const simulation = await writtenSolution(8);
  const running = simulate({
    ...simulation,
    ...options,
    seeds: 1_000_000,
    signal: interrupted.signal,
    onProgress: () => interrupted.abort(new Error('that is enough')),
  });
  await expect(running).rejects.toThrow('that is enough');
});

test("dsc simulate explains the learner's own mistake, and how to repeat that run", async () => {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 2);
  const path = join(workspace, 'typescript', FORGETFUL.file);
  await writeFile(path, FORGETFUL.by(await readFile(path, 'utf8')));
  const found = await dsc(['simulate', '2', '--json'], workspace);
  expect(found.exitCode).toBe(1);
  const { seed, results } = json<SimulateOutput>(found);
  const told = await dsc(['simulate', '2', '--seed', String(seed)], workspace);
  expect(told.exitCode).toBe(1);
  expect(told.stdout).toContain((results[0]!.outcome as BrokenProperty).expected);
  expect(told.stdout).toContain(`dsc simulate 2 --seed ${seed}`);
  const { check } = json<ReplayOutput>(await dsc(['replay', '--json'], workspace));
  expect((check.outcome as BrokenProperty).timeline).toEqual(
    (results[0]!.outcome as BrokenProperty).timeline,
  );
});
