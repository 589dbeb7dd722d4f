import type { CheckContext, Hints } from '../../src/verify/authoring.ts';
import { Queue } from './queue.ts';
import { expiring } from './settings.ts';

/** Starts over with an empty broker, and waits until a read shows that a lease has run out. Returns the task's id. */
export async function letLeaseRunOut(context: CheckContext): Promise<string> {
  await context.faults.restart('broker', { wipe: true, settings: expiring });
  const queue = new Queue(context, expiring);
  const { id } = await queue.add('its worker is silent');
  await queue.expectLease('w1', `${id} is waiting`);
  await context.eventually(`the lease of ${id} runs out`, async () => (await queue.task(id)).retries === 1);
  return id;
}

/** Crashes the broker. The lease that ran out must still count as a failed delivery. */
export async function expectExpiryKept(context: CheckContext, id: string, hints: Hints): Promise<void> {
  await context.faults.kill('broker');
  await context.faults.restart('broker');
  const { retries } = await new Queue(context, expiring).task(id);
  context.expect(retries === 1, {
    expected: `${id} has retries 1 after the crash, because a read showed that its lease had run out`,
    seen: `it has retries ${retries}`,
    impact: 'a task that kills its workers never becomes a dead letter',
    about: { values: [id] },
    hints,
  });
}
