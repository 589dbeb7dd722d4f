import { type CheckContext, type Hints, responseOf } from '../../src/verify/authoring.ts';
import { Queue } from './queue.ts';
import { expiring } from './settings.ts';

/**
 * Starts over with an empty broker, and waits until reads show that this many leases have run out. The broker is paused
 * meanwhile, so it finds them all at once.
 * @returns the tasks' ids
 */
export async function letLeasesRunOut(context: CheckContext, count: number): Promise<string[]> {
  await context.faults.restart('broker', { wipe: true, settings: expiring });
  const queue = new Queue(context, expiring);
  const ids: string[] = [];
  for (let n = 0; n < count; n++) ids.push((await queue.add('its worker is silent')).id);
  for (const id of ids) await queue.expectLease('w1', `${id} is waiting`);
  await context.faults.pause('broker');
  await context.elapse(Number(expiring.LEASE_MS));
  await context.faults.resume('broker');
  for (const id of ids)
    await context.eventually(`the lease of ${id} runs out`, async () => (await queue.task(id)).retries === 1);
  return ids;
}

/** Crashes the broker. Each lease that ran out must still count as a failed delivery. */
export async function expectExpiriesKept(
  context: CheckContext,
  ids: readonly string[],
  hints: Hints,
): Promise<void> {
  await context.faults.kill('broker');
  await context.faults.restart('broker');
  for (const id of ids) {
    const queue = new Queue(context, expiring);
    const before = responseOf(context.lastRequest('broker', `GET /task/${id}`), 'retries 1');
    const { retries } = await queue.task(id);
    context.expect(retries === 1, {
      expected: `${id} has retries 1 after the crash, because a read showed that its lease had run out`,
      seen: `it has retries ${retries}`,
      impact: `${id} has failed once, but after a crash, its retries are ${retries}`,
      shownBy: [before, queue.lastRead],
      about: { values: [id] },
      hints,
    });
  }
}
