import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import type { Setup } from '../../../src/verify/pool/jobs.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { simulatedSolution } from '../../support/virtual-time.ts';

/** Each system, in its last session. */
test.each([
  { system: 'messaging', session: 1 },
  { system: 'workqueue', session: 2 },
  { system: 'store', session: 5 },
  { system: 'chat', session: 7 },
  { system: 'consensus', session: 10 },
  { system: 'workqueue in Python', session: 2, languages: ['python'] as const },
  { system: 'chat in both languages', session: 7, languages: ['typescript', 'python'] as const },
])('a seed always gives the same run of $system', async ({ session, languages }) => {
  const setup = await simulatedSolution(session, { ...(languages && { languages }) });
  const ids = (await loadChecks(session)).map(({ id }) => id);
  const first = await digests(setup, 2, ids);
  // Each check runs in a worker that has judged others before.
  expect(await digests(setup, 1, ids.toReversed())).toEqual(first);
});

test('a seed always gives the same failure', async () => {
  const withNewIds = (source: string) =>
    source.replace('await attempt(message, ', 'await attempt({ ...message, id: crypto.randomUUID() }, ');
  const setup = await simulatedSolution(1, { change: { file: 'messaging/retry.ts', by: withNewIds } });
  const judge = async () => {
    const workers = new Workers(1);
    workers.setUp(setup);
    const { ms: _, ...judged } = await workers.judge({ id: 'one-id', seed: 1, record: true });
    await workers.close();
    return judged;
  };
  const judged = await judge();
  expect(judged.outcome.kind).toBe('broken');
  expect(await judge()).toEqual(judged);
});

/** @returns for each check, a digest of everything that's known about its run */
async function digests(setup: Setup, workerCount: number, ids: string[]): Promise<Record<string, string>> {
  const workers = new Workers(workerCount);
  workers.setUp(setup);
  const judging = ids.map(async (id) => {
    const { ms: _, ...judged } = await workers.judge({ id, seed: 2, record: true });
    expect(judged).toMatchObject({ outcome: { kind: 'passed' } });
    return [id, createHash('sha256').update(JSON.stringify(judged)).digest('hex')];
  });
  const found = Object.fromEntries(await Promise.all(judging));
  await workers.close();
  return found;
}
