import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { completion, deliveries, seeAllWorkers } from '../deliveries.ts';
import { startLoad } from '../load.ts';
import { brokerIsAway } from '../long-runs/broker-is-away.ts';
import { Queue } from '../queue.ts';
import { everyone, working } from '../settings.ts';

const DONE_BEFORE = 10;

export const check: Check = {
  id: 'broker-dies',
  property:
    'If the broker is killed under load, all accepted tasks still get done, and completed ones are never given out again',
  hints: [
    'The producer and the workers are in the middle of something. What does the restarted broker owe each of them?',
    "Look at what's on disk when the 201 leaves, and when the 200 for a complete leaves. The workers must repeat their requests until the broker is back.",
  ],
  chapter: 'fundamentals/03-queue-system.md#after-a-crash',
  services: everyone,
  settings: working,
  timeLimits: ['LEASE_MS'],
  longRun: brokerIsAway,
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    await seeAllWorkers(context, queue);
    const load = startLoad(context, queue.broker, 3, (id) => ({ id }));
    await load.more(20);
    const before = await completedAtTheProxy(context);
    await context.faults.kill('broker');
    await load.stop();
    context.note(
      `when the broker was killed, it had accepted ${load.accepted.size} tasks from the check, and completed at least ${before.length} from all senders`,
    );
    await context.faults.restart('broker');
    for (const id of before)
      context.expectEqual(
        (await queue.task(id)).status,
        'completed',
        `the status of ${id}, completed before the crash,`,
      );
    const ids = [...load.accepted.keys()];
    await queue.expectKept(ids, 'after the restart');
    await queue.expectCompleted(
      `all ${ids.length} tasks that got a 201 are completed after the restart`,
      ids,
    );
    await notGivenOutAgain(context);
    context.fact(`${load.accepted.size} tasks were accepted before the crash, and all of them got done`);
  },
};

async function completedAtTheProxy(context: CheckContext): Promise<string[]> {
  let done = new Set<string>();
  await context.eventually(
    `the workers complete ${DONE_BEFORE} tasks`,
    async () => {
      const all = await deliveries(context);
      done = new Set(all.map(({ id }) => id).filter((id) => completion(all, id)));
      return done.size >= DONE_BEFORE;
    },
    { seen: () => `${done.size} were` },
  );
  return [...done];
}

/** Lease numbers grow, so a lease with a higher number than the one that completed the task was granted later. */
async function notGivenOutAgain(context: CheckContext): Promise<void> {
  const all = await deliveries(context);
  for (const { id, worker, leaseId, number } of all) {
    const done = completion(all, id);
    context.expect(!done || number <= done.number, {
      expected: `${id} is never given out again once its completion under ${done?.leaseId} got a 200`,
      seen: `${worker} got it again, under ${leaseId}`,
      about: { nodes: ['broker', worker], values: [id, leaseId] },
    });
  }
}
