import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const SHORT_MS = 200;
const LONG_MS = 20_000;

export const check: Check = {
  id: 'long-poll',
  property: 'A worker that waits for a task gets a new one right away, or a 204 when its time is up',
  hints: [
    'An idle worker asks for a task. When should it get a response if there is a new task, and when if there is none?',
    'Look at lease and its caller: leaseWithin tries again after every change, until the time is up. Does add report the change, and does nothing block in between?',
    'While `lease` waits, it has to await something, such as a short sleep, so that other requests can run. Then it looks for a task again.',
  ],
  chapter: 'fundamentals/03-queue-system.md#workers',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    await waitsInVain(context, queue);
    await hearsOfATask(context, queue);
  },
};

async function waitsInVain(context: CheckContext, queue: Queue): Promise<void> {
  const began = performance.now();
  const none = await queue.lease('patient', SHORT_MS);
  const waited = performance.now() - began;
  context.expect(none === undefined, {
    expected: 'no task is ready',
    seen: `${none?.leaseId} was given out`,
  });
  context.expect(waited >= SHORT_MS - CLOCK_GRAIN_MS, {
    expected: `POST /lease with "waitMs": ${SHORT_MS} waits that long for a task before it returns 204`,
    seen: `204 after ${Math.round(waited)} ms`,
  });
}

async function hearsOfATask(context: CheckContext, queue: Queue): Promise<void> {
  const soonMs = context.scaleTimeout(4_000);
  const waiting = queue.lease('waiting', LONG_MS);
  let heard = false;
  const ended = waiting.then(
    () => {
      heard = true;
    },
    () => {},
  );
  // Usually long enough for the request to arrive. Even if it isn't, the rest of the check is valid.
  await Promise.race([ended, context.elapse(50)]);
  const health = await queue.broker.try('GET', '/health', undefined, { timeoutMs: soonMs });
  context.expect(health.response?.status === 200, {
    expected: 'the broker responds to GET /health while a worker waits for a task',
    seen: health.response ? `${health.response.status}` : `no response for ${Math.round(soonMs)} ms`,
  });
  const { id } = await queue.add('at last');
  const postedAt = performance.now();
  await Promise.race([ended, context.elapse(soonMs)]);
  context.expect(heard, {
    expected: `the waiting worker gets ${id} as soon as it is posted`,
    seen: `nothing for ${Math.round(performance.now() - postedAt)} ms`,
    about: { values: [id] },
  });
  const grant = await waiting;
  context.expectEqual(grant?.task.id, id, 'the id of the task that the waiting worker got');
  context.fact(
    `a waiting worker got the new task after ${Math.max(0, Math.round(grant!.gotAt - postedAt))} ms`,
  );
}
