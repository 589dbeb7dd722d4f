import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../../shared/polite-end.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** Workers that are waiting for a task when the signal comes. */
const WAITING = 8;

export const check: Check = {
  id: 'stops-politely',
  property:
    'After a SIGTERM in the middle of its work, the broker exits cleanly within 2 s, and nothing is lost',
  hints: [
    "What does a broker have to finish before it can exit, and what doesn't it have to wait for?",
    'The provided program does this: stop releases the workers that are waiting, and closes the journal. What in your code could hold it up?',
    "The server can't close while a `lease` is still waiting. `stop` has to end each of those waits, and cancel your timers.",
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const kept: string[] = [];
    for (let n = 0; n < 5; n++) kept.push((await queue.add(n)).id);
    await Promise.all(kept.map(() => queue.expectLease('w1', 'tasks are waiting')));
    const waiting = Array.from({ length: WAITING }, () =>
      queue.broker.try('POST', '/lease', { worker: 'idle', waitMs: 30_000 }, { timeoutMs: 60_000 }),
    );
    await context.elapse(50);
    // Even a slow broker has received those requests once it responds to a later one.
    await queue.broker.call('GET', '/health');
    // These tasks arrive while the broker is stopping. There are more waiting workers than tasks, so some
    // workers keep waiting.
    const posted = Array.from({ length: WAITING / 2 }, async (_, n) => {
      const id = context.unique('last');
      const { response } = await queue.broker.try('POST', '/task', { id, data: n });
      if (response?.status === 201) kept.push(id);
    });
    const hasResponded = async () =>
      (await Promise.all(waiting)).filter(({ response }) => response).length > posted.length;
    const ms = await expectPoliteEnd(context, 'broker', hasResponded);
    await Promise.all([...waiting, ...posted]);
    await context.faults.restart('broker');
    await queue.expectKept(kept, 'after the stop');
    context.fact(
      `exited ${ms} ms after the SIGTERM although ${WAITING} workers were waiting, and all ${kept.length} tasks were kept`,
    );
  },
};
