import { type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { postAndHangUp } from '../../shared/hang-up.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { ARRIVES_MS, expectWoken, WAIT_MS } from '../waiting.ts';

/** How long the broker gets to notice that a connection is closed, ms. If the first time isn't enough, it gets the second. */
const NOTICED_MS = [100, 1_000];
/** Long enough for a waiting request to find a new task, even if it only looks now and then, ms. */
const FOUND_MS = 2_000;

const NEXT_IN_LINE: Hints = [
  'The worker that had waited longest has hung up. Who hears about the new task instead?',
  "If you skip a worker that has hung up, go on to the next one that's waiting.",
];

export const check = stageCheck({
  id: 'worker-hangs-up',
  property: 'A worker that has hung up gets no task',
  hints: [
    'A worker was waiting for a task, and then it died. Who gets the next task?',
    'Right before you lease a task to a waiting worker, make sure that its connection is still open.',
  ],
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    let lost = '';
    for (const ms of NOTICED_MS) {
      await postAndHangUp(context, 'broker', '/lease', { worker: 'gone', waitMs: 30_000 });
      await context.elapse(context.scaleTimeout(ms));
      const { id } = await queue.add('for a worker that is still there');
      await context.elapse(FOUND_MS);
      if (await queue.lease('w1', context.scaleTimeout(ms)))
        return withHints(NEXT_IN_LINE, () => expectNextInLine(context, queue));
      const { status } = await queue.task(id);
      lost = `w1 got a 204, and ${id} is ${status}`;
    }
    context.broken({
      expected: 'w1 gets a new task, because the only other worker has hung up',
      seen: lost,
      impact: "one worker hangs up while it's waiting, and then worker w1 doesn't get the next task",
      shownBy: [queue.lastLease, queue.lastRead],
    });
  },
});

/** A worker that has hung up mustn't use up the wake-up call of the one behind it. */
async function expectNextInLine(context: CheckContext, queue: Queue): Promise<void> {
  await postAndHangUp(context, 'broker', '/lease', { worker: 'gone', waitMs: WAIT_MS });
  await context.elapse(context.scaleTimeout(NOTICED_MS.at(-1)!));
  const addTask = async () => {
    await context.elapse(ARRIVES_MS);
    await queue.add('for the worker that is next in line');
  };
  const when = 'there is one, even if a worker that waited longer has hung up';
  await Promise.all([expectWoken(context, queue.lease('w2', WAIT_MS), when), addTask()]);
}
