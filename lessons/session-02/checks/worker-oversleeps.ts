import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import {
  completion,
  type Delivery,
  deliveries,
  interruptWorker,
  latest,
  seeAllWorkers,
} from '../deliveries.ts';
import { Queue } from '../queue.ts';
import { everyone, working } from '../settings.ts';

export const check: Check = {
  id: 'worker-oversleeps',
  property: "A worker that was paused until its lease ran out can't change the task when it wakes up",
  hints: [
    'The worker that wakes up believes it still holds the task. What should the broker tell it, and what should it do then?',
    'Look at requireLease: it compares every report with the current lease. A worker that gets a 409 drops the task and asks for another one.',
    "`worker.send` returns a 409 like any other response. Repeating that report can't help, so let the loop go on to the next lease.",
  ],
  chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
  services: everyone,
  settings: working,
  timeLimits: ['LEASE_MS'],
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    await seeAllWorkers(context, queue);
    const { pause, resume } = context.faults;
    const sleeper = await interruptWorker(context, queue, pause, resume);
    const { id, worker, leaseId } = sleeper;
    const last = await context.eventually(
      `${id}, which the paused ${worker} held, is completed by another worker`,
      async () => completion(await deliveries(context), id),
      { about: { nodes: [worker], values: [id] } },
    );
    // Reports from before the pause don't count here.
    const before = (await latest(context, sleeper)).reports.length;
    await queue.expectUnchanged(id, `${worker} woke up and reported it under ${leaseId}`, async () => {
      await resume(worker);
      const words = await context.eventually(
        `${worker} goes on after the pause: it reports its task or asks for another one`,
        async () => {
          const { reports } = await latest(context, sleeper);
          const late = reports
            .slice(before)
            .filter(({ action, status }) => action !== 'extend' && status !== null);
          return late.length > 0 ? late : (await asksAgain(context, sleeper)) && [];
        },
        { about: { nodes: [worker] } },
      );
      for (const { action, status } of words) {
        context.expect(status === 409, {
          expected: `the ${action} of ${worker} under ${leaseId} is refused with 409: ${last.worker} completed ${id} under ${last.leaseId}`,
          seen: `it got a ${status}`,
          about: { nodes: [worker], values: [leaseId, last.leaseId] },
        });
      }
    });
    await context.eventually(
      `${worker} asks for its next task after that refusal`,
      () => asksAgain(context, sleeper),
      { about: { nodes: [worker] } },
    );
    context.fact(
      `${worker} was paused past the end of its lease ${leaseId}; ${last.worker} completed the task under ${last.leaseId}; the late report was refused`,
    );
  },
};

/** Whether the worker has asked for another task, perhaps because it noticed that its lease ran out. */
async function asksAgain(context: CheckContext, { worker, givenAt }: Delivery): Promise<boolean> {
  const requests = await context.proxy.messages({ from: worker, to: 'broker', path: '/lease' });
  return requests.some(({ sentAt }) => sentAt > givenAt);
}
