import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { startLoad } from '../load.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const CLIENTS = 12;
const ENOUGH = 40;
const LARGE = 400_000;

export const check: Check = {
  id: 'promised-is-on-disk',
  property: 'Once POST /task returns 201, the task survives, no matter when the broker is killed',
  hints: [
    'The broker is killed right after it sends a response. Where is that task then?',
    'Look at the end of enqueue: sync resolves once the record is on disk. Do you await it before you respond, even for a copy of a task?',
    "A task can get lost in two places: `enqueue` returns before its sync has ended, or the new process doesn't rebuild it from `records`.",
  ],
  chapter: 'fundamentals/03-queue-system.md#write-before-you-promise',
  live: 'a real process is killed, and its disk is real',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    // Writing a large record takes a moment, so a response that doesn't wait for the disk comes too early.
    const filler = 'x'.repeat(LARGE);
    const heavy = startLoad(context, queue.broker, 3, (id) => ({ id, filler }));
    const load = startLoad(context, queue.broker, CLIENTS, (id) => ({ id }));
    await load.more(ENOUGH);
    await context.faults.kill('broker');
    await Promise.all([load.stop(), heavy.stop()]);
    context.note(`${load.accepted.size} tasks had gotten a 201 when the broker was killed`);
    await context.faults.restart('broker');
    const kept = await queue.expectKept([...load.accepted.keys()], 'after the restart');
    for (const [id, data] of load.accepted)
      context.expectEqual(kept.get(id)?.payload, data, `the payload of ${id} after the restart`, {
        about: { values: [id] },
      });
    context.fact(`killed under load: all ${load.accepted.size} accepted tasks were there after the restart`);
  },
};
