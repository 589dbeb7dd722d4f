import { expect, test } from 'vitest';
import type { Job, JobResult } from '../../../../../src/verify/pool/jobs.ts';
import { shrink } from '../../../../../src/verify/virtual/shrink.ts';
import { BROKEN, PASSED } from '../../../../support/outcomes.ts';

const steps = Array.from({ length: 40 }, (_, index) => `step ${index + 1}`);

/** A run that fails as soon as these steps have happened, in order. */
function runOf(needed: readonly string[], { only = steps }: Pick<Job, 'only'>): JobResult {
  const isBroken = needed.every((step) => only.includes(step));
  const happened = isBroken ? steps.slice(0, steps.indexOf(needed.at(-1)!) + 1) : steps;
  return {
    outcome: isBroken ? BROKEN : PASSED,
    steps: happened,
    ms: 1,
    virtualMs: 1_000,
    events: [],
  };
}

test.each([
  { needed: ['step 9'] },
  { needed: ['step 7', 'step 30'] },
  { needed: ['step 3', 'step 4', 'step 21', 'step 22'] },
])('only $needed are left', async ({ needed }) => {
  const job = { id: 'bad-day', seed: 1 };
  const failed = { result: runOf(needed, {}), job };
  const shortest = await shrink(failed, async (shorter) => runOf(needed, shorter));
  expect(shortest.job).toEqual({ ...job, only: needed });
});

test('it gives up after a while, and keeps what it has found', async () => {
  const failed = { result: runOf(['step 9'], {}), job: { id: 'bad-day', seed: 1 } };
  let runs = 0;
  const shortest = await shrink(failed, async (job) => {
    runs += 1;
    return { ...runOf(['step 9'], job), virtualMs: 50_000 };
  });
  expect(runs).toBeLessThan(6);
  expect(shortest.result.outcome).toBe(BROKEN);
  expect(shortest.job).not.toEqual(failed.job);
});

test('a failure moves to the smallest cluster that shows it', async () => {
  const judge = async ({ size = 7 }: Job): Promise<JobResult> => ({
    outcome: size >= 4 ? BROKEN : PASSED,
    smallerSizes: [3, 4, 5].filter((each) => each < size),
    ms: 1,
    virtualMs: 1,
    events: [],
  });
  const job = { id: 'bad-day', seed: 3 };
  expect((await shrink({ job, result: await judge(job) }, judge)).job.size).toBe(4);
});
