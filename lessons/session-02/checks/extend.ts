import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { tooBusy } from '../../shared/too-busy.ts';
import { CLOCK_GRAIN_MS, type Grant, Queue } from '../queue.ts';
import { expiring } from '../settings.ts';

const LEASE_MS = Number(expiring.LEASE_MS);
const EXTENSIONS = 3;
const ATTEMPTS = 3;

export const check: Check = {
  id: 'extend',
  property:
    'A worker keeps its task for as long as it extends the lease, and loses it when it stops extending',
  hints: [
    'A task takes longer than its lease. How does the broker know that the worker is alive?',
    "extend moves the lease's expiresAt. Does your expireLeases look at the lease as it is now, or as it was when it was granted?",
    'Whatever ends a lease has to go by its latest end. If a timer does that, `extend` has to replace it.',
  ],
  chapter: 'fundamentals/03-queue-system.md#leases',
  services: ['broker'],
  settings: expiring,
  async run(context: CheckContext) {
    const queue = new Queue(context, expiring);
    for (let attempt = 1; attempt <= ATTEMPTS; attempt++) if (await keepsIt(context, queue)) return;
    tooBusy(context, `this machine couldn't extend a lease of ${LEASE_MS} ms in time`);
  },
};

/** @returns false if the checker itself was too late to extend the lease */
async function keepsIt(context: CheckContext, queue: Queue): Promise<boolean> {
  const { id } = await queue.add('takes long');
  const mine = await queue.expectLease('w1', `${id} is waiting`);
  const budgetMs = EXTENSIONS * LEASE_MS + 3_000;
  // `Queue` notices if the other worker gets the task too soon.
  const other = queue.expectLease('w2', `the lease of ${id} is no longer extended`, budgetMs);
  other.catch(() => {});
  const kept = await extendInTime(context, queue, mine);
  const next = await other;
  const response = await queue.complete(next);
  if (response.status !== 200) await queue.finish([next.task.id]);
  if (kept === undefined) return false;
  context.fact(
    `${EXTENSIONS} extensions kept a lease of ${LEASE_MS} ms for ${Math.round(next.gotAt - mine.askedAt)} ms`,
  );
  return true;
}

async function extendInTime(context: CheckContext, queue: Queue, mine: Grant): Promise<true | undefined> {
  let since = mine.askedAt;
  for (let count = 1; count <= EXTENSIONS; count++) {
    await context.elapse(LEASE_MS / 2.5);
    const sentAt = performance.now();
    const response = await queue.extend(mine);
    const inTime = performance.now() < since + LEASE_MS - CLOCK_GRAIN_MS;
    if (response.status !== 200 && !inTime) return undefined;
    context.expectStatus(response, 200, `extending ${mine.leaseId} (extension ${count}) before it runs out`);
    since = sentAt;
  }
  return true;
}
