import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { completion, deliveries, interruptWorker, seeAllWorkers } from '../deliveries.ts';
import { Queue } from '../queue.ts';
import { everyone, working } from '../settings.ts';

export const check: Check = {
  id: 'worker-dies',
  property:
    'If a worker dies in the middle of a task, another one completes it, and the rest of the work goes on',
  hints: [
    'The worker is gone and sends nothing more. What does the broker still believe, and for how long?',
    'Look at expireLeases: nothing else takes a task away from a dead worker. Then run dsc logs broker --verbose, and look at GET /task/:id.',
    'Only the end of its lease takes a task away from a dead worker. `GET /task/:id` shows whether that has happened, and `dsc logs --verbose` shows what the others did.',
  ],
  chapter: 'fundamentals/03-queue-system.md#when-the-timer-rings',
  live: 'a real worker dies in the middle of its work',
  services: everyone,
  worthKeeping:
    'it shows with real processes that the system survives a dead worker. The broker bugs behind a failure are caught earlier, by silent-worker.',
  settings: working,
  timeLimits: ['LEASE_MS'],
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    await seeAllWorkers(context, queue);
    const { kill, restart } = context.faults;
    const first = await interruptWorker(context, queue, kill, restart);
    const { id, worker } = first;
    const { id: quick } = await queue.add('goes on');
    const others = `${quick}, posted after ${worker} died, is completed by the others`;
    await queue.expectCompleted(others, [quick]);
    const another = `${id}, which ${worker} was working on when it died, is completed by another worker`;
    await queue.expectCompleted(another, [id]);
    const { retries } = await queue.task(id);
    context.expect(retries >= 1, {
      expected: `the delivery to ${worker}, which died, counts as a retry of ${id}`,
      seen: `retries ${retries}`,
      about: { nodes: [worker], values: [id] },
    });
    const last = completion(await deliveries(context), id);
    context.fact(
      `${worker} died while it held ${first.leaseId}, and ${last?.worker} completed it under ${last?.leaseId}`,
    );
  },
};
