import { expect, test } from 'vitest';
import type { Verdict } from '../../../../src/verify/outcome.ts';
import { type Seeds, trySeeds } from '../../../../src/verify/seeds.ts';

const VERDICTS: Record<number, Verdict> = { 3: 'inconclusive', 5: 'fail', 6: 'fail' };

test.each<[string, Seeds, number, number[], number]>([
  // what's shown, the seeds, the runs, the seeds that didn't pass, the worst seed
  ['if all seeds pass, the first one stands for them', { first: 1, count: 2 }, 2, [], 1],
  ["it ends at a seed that doesn't pass", { first: 1, count: 9 }, 3, [3], 3],
  ['a failure is worse than no verdict', { first: 1, count: 9, all: true }, 9, [3, 5, 6], 5],
  ['the first seed is always tried', { first: 5, count: 0 }, 1, [5], 5],
])('%s', async (_, seeds, runs, notPassed, worst) => {
  expect(await trySeeds(seeds, async (seed) => ({ seed, verdict: VERDICTS[seed] ?? 'pass' }))).toMatchObject({
    runs,
    notPassed: notPassed.map((seed) => ({ seed })),
    worst: { seed: worst },
  });
});

test('the lowest seed that fails is found, even if a higher one fails sooner', async () => {
  const higher = Promise.withResolvers<void>();
  const { runs, worst } = await trySeeds({ first: 1, count: 9, atOnce: 2 }, async (seed) => {
    if (seed === 1) await higher.promise;
    else setImmediate(higher.resolve);
    return { seed, verdict: 'fail' as const };
  });
  expect([runs, worst.seed]).toEqual([2, 1]);
});
