import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { JobResult } from '../../../../../src/verify/pool/jobs.ts';
import { RunsAhead } from '../../../../../src/verify/virtual/runs-ahead.ts';

/** Nine jobs, of which the first has passed, and the second is awaited. */
async function atSecondJob() {
  const begun: PromiseWithResolvers<JobResult>[] = [];
  const jobs = Array.from({ length: 9 }, (_, seed) => ({ id: 'bad-day', seed }));
  const ahead = new RunsAhead(jobs, () => {
    begun.push(Promise.withResolvers());
    return begun.at(-1)!.promise;
  });
  const end = (index: number, kind = 'passed') => {
    begun[index]!.resolve({ outcome: { kind }, ms: index } as JobResult);
    return setImmediate();
  };
  void ahead.resultOf(0);
  expect(begun).toHaveLength(1);
  await end(0);
  return { ahead, begun, end, second: ahead.resultOf(1) };
}

test('while one run is slow, the other thread goes on, and the results keep their order', async () => {
  const { ahead, begun, end, second } = await atSecondJob();
  for (const index of [2, 3, 1]) await end(index);
  expect(begun).toHaveLength(5);
  expect([await second, await ahead.resultOf(2), await ahead.resultOf(3)].map(({ ms }) => ms)).toEqual([
    1, 2, 3,
  ]);
});

test('nothing more begins after a run that broke a property, or once no result is awaited', async () => {
  const broken = await atSecondJob();
  await broken.end(2, 'broken');
  const over = await atSecondJob();
  await over.end(1);
  await over.end(2);
  expect([broken.begun.length, over.begun.length]).toEqual([3, 3]);
});
