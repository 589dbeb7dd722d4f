import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { tooBusy } from '../../shared/too-busy.ts';
import { CLOCK_GRAIN_MS, Queue } from '../queue.ts';
import { repeated } from '../settings.ts';

const LEASE_MS = Number(repeated.LEASE_MS);

export const check: Check = {
  id: 'next-lease',
  property: 'After a task has failed, its next lease lasts as long as the first one',
  hints: [
    'A lease ended early, because its worker reported a failure. Is anything in the broker still counting down?',
    'Each lease has its own expiresAt. A timer that was started for an earlier lease has nothing to say about the next one.',
  ],
  chapter: 'fundamentals/03-queue-system.md#leases',
  services: ['broker'],
  settings: repeated,
  async run(context: CheckContext) {
    const queue = new Queue(context, repeated);
    const { id } = await queue.add('fails once');
    const first = await queue.expectLease('w1', `${id} is waiting`);
    await context.elapse(0.7 * LEASE_MS);
    await queue.fail(first, 'no luck');
    // A later stage is about waking a worker when the pause ends.
    await context.elapse(Number(repeated.BACKOFF_MAX_MS) + CLOCK_GRAIN_MS);
    const second = await queue.expectLease('w2', `${id} has failed, and its pause is over`);
    context.expect(second.task.worker === 'w2', {
      expected: `the "worker" of ${id} is w2, the last worker that got it`,
      seen: `it's ${JSON.stringify(second.task.worker)}`,
      hints: [
        'The task has been given out a second time. Is anything in it left over from the first lease?',
        "Set the task's worker each time you grant a lease.",
      ],
    });
    await context.elapse(0.6 * LEASE_MS);
    const response = await queue.complete(second);
    const heldMs = performance.now() - second.askedAt;
    if (response.status !== 200 && heldMs > LEASE_MS - CLOCK_GRAIN_MS)
      tooBusy(context, `this machine couldn't complete a task within its lease of ${LEASE_MS} ms`);
    const what = `completing ${id} after ${Math.round(heldMs)} ms, under a lease of ${LEASE_MS} ms that followed a failure`;
    context.expectStatus(response, 200, what);
    context.fact(`the second lease of ${id} was still good after ${Math.round(heldMs)} ms`);
  },
};
