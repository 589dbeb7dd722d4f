import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type Grant, inParallel, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const TASKS = 200;
const WORKERS = 16;

export const check: Check = {
  id: 'one-holder',
  property: 'No matter how many workers ask at once, no two of them get the same task',
  hints: [
    'Two workers ask at the same moment. Up to what point can both of them find the same task ready?',
    'Look at lease: nothing can interrupt it before the first await. Does it take the task before that, or after?',
  ],
  chapter: 'fundamentals/03-queue-system.md#leases',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const ids = Array.from({ length: TASKS }, () => context.unique('shared'));
    await inParallel(ids, WORKERS, async (id) => void (await queue.add(null, id)));
    const grants: Grant[] = [];
    // `Queue` notices if two workers hold the same task.
    await Promise.all(
      Array.from({ length: WORKERS }, async (_, index) => {
        for (;;) {
          const grant = await queue.lease(`w${index + 1}`);
          if (!grant) return;
          grants.push(grant);
        }
      }),
    );
    context.expect(grants.length >= TASKS, {
      expected: `all ${TASKS} tasks are given out`,
      seen: `${grants.length} were, and then POST /lease returned 204`,
      hints: [
        'A worker got a 204 although there was a task for it. Can its time run out while its lease is being written to disk?',
        'Once a task is taken for a worker, that worker has to get it. Respond with a 204 only if no task is ready.',
      ],
    });
    context.fact(
      `${WORKERS} workers asked at once, and each of the ${grants.length} tasks went to one of them`,
    );
  },
};
