import { afterAll, expect, test } from 'vitest';
import { alter, mutantsOf } from '../../../accuracy/alteration.ts';
import { FROM_SCRATCH } from '../../../src/course/workspace/track.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import type { VerifyEvent } from '../../../src/verify/run.ts';
import { FIRST_DEEP_SEED } from '../../../src/verify/seeds.ts';
import { verifySimulated } from '../../../src/verify/virtual/virtual-phase.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { simulatedSolution, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers();
afterAll(() => workers.close());

test('deep seeds take turns with a feature, other seeds have none, and shrinking turns them off', async () => {
  workers.setUp(await simulatedSolution(1));
  const has = async (seed: number, only?: string[]) => {
    const { steps } = await workers.judge({ id: 'bad-day', seed, only: only ?? ['fault 1', 'fault 2'] });
    return steps!.includes('combined fault 1');
  };
  const pairs = [0, 2, 4].map((n) =>
    Promise.all([n, n + 1].map((n) => has(FIRST_DEEP_SEED + n, ['combined faults']))),
  );
  expect((await Promise.all(pairs)).map((pair) => pair.filter(Boolean).length)).toEqual([1, 1, 1]);
  expect(await Promise.all([has(FIRST_DEEP_SEED), has(FIRST_DEEP_SEED + 1)])).toEqual([false, false]);
  expect(await Promise.all([has(0, ['combined faults']), has(1, ['combined faults'])])).toEqual([
    false,
    false,
  ]);
});

test('only a run from scratch searches deeply, shows its progress, and finds a node that waits for the dead', async () => {
  const mutant = (await mutantsOf(10)).find(({ id }) => id === 'forwards-to-a-dead-leader')!;
  const code = await writtenSolution(10, {
    change: { file: mutant.file, by: (text) => alter(mutant, text) },
  });
  const checks = (await loadChecks(10)).filter(({ id }) => id === 'bad-day');
  const progress: string[] = [];
  const onEvent = (event: VerifyEvent) => event.type === 'check-started' && progress.push(event.property);
  const run = {
    ...code,
    checks,
    workers,
    seed: 1,
    all: false,
    onEvent,
    signal: new AbortController().signal,
  };
  expect((await verifySimulated(run)).verdict).toBe('pass');
  expect(progress).toHaveLength(1);
  const { results } = await verifySimulated({ ...run, track: FROM_SCRATCH });
  expect(outcomeAs('broken', results[0]).impact).toMatch(
    /^after 15.0 s, node\d still doesn't serve its clients, although .* can reach each other$/,
  );
  expect(progress).toContain(`Bad day 1 of ${checks[0]!.deepSeeds}`);
});

test('Python, which is slower, gets a quarter of the deep seeds', async () => {
  const code = await writtenSolution(1, { languages: ['python'] });
  const checks = [{ ...(await loadChecks(1)).find(({ id }) => id === 'bad-day')!, deepSeeds: 8 }];
  const progress: string[] = [];
  const onEvent = (event: VerifyEvent) => event.type === 'check-started' && progress.push(event.property);
  const { signal } = new AbortController();
  await verifySimulated({
    ...code,
    track: FROM_SCRATCH,
    checks,
    workers,
    seed: 1,
    all: false,
    onEvent,
    signal,
  });
  expect(progress).toContain('Bad day 1 of 2');
});
