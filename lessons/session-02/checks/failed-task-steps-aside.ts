import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const SHORTEST_PAUSE_MS = Number(longTimeouts.BACKOFF_BASE_MS) / 2;

export const check: Check = {
  id: 'failed-task-steps-aside',
  property: 'A failed task waits before its next try, and the tasks behind it go ahead',
  hints: [
    'The oldest task has just failed and has to wait. What does the next worker get?',
    'Look at fail: it sets retries and the error, and tells makePending when the task is ready again. Does lease skip it until then?',
    "`fail` moves the task's `availableAt` to the end of the pause. Until then, `lease` skips it, and looks at the tasks behind it.",
  ],
  chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const [failing, behind] = [await queue.add('burns'), await queue.add('is fine')];
    const first = await queue.expectLease('w1', 'two are waiting');
    context.expectEqual(first.task.id, failing.id, 'the id of the task that is given out first, the oldest,');
    const failedAt = performance.now();
    const failure = await queue.fail(first, 'the oven is cold');
    context.expectStatus(failure, 200, `failing ${failing.id} under its lease`);
    const { status, retries } = await queue.task(failing.id);
    context.expectEqual(
      { status, retries },
      { status: 'pending', retries: 1 },
      `${failing.id} after it failed once`,
      { shownBy: [failure, queue.lastRead] },
    );
    const late = 'the lease under which it failed, used again';
    await queue.expectUnchanged(failing.id, late, async () =>
      queue.expectLeaseLost(await queue.complete(first), late),
    );
    const second = await queue.lease('w2');
    context.expect(second !== undefined, {
      expected: `${behind.id}, which is ready, is given out while the failed ${failing.id} waits out its pause`,
      seen: 'POST /lease returned 204: no task is ready',
      impact: `${failing.id} fails, and then a worker gets no task, although ${behind.id} is ready`,
      shownBy: [failure, queue.lastLease],
      about: { values: [behind.id, failing.id] },
    });
    await expectPause(second.task.id, second.gotAt);
    context.expectEqual(
      second.task.id,
      behind.id,
      'the id of the task that is given out while the failed one waits',
    );
    const third = await queue.lease('w3');
    if (third) await expectPause(third.task.id, third.gotAt);
    context.fact(`${behind.id} went ahead of ${failing.id}, which waits at least ${SHORTEST_PAUSE_MS} ms`);

    async function expectPause(id: string, gotAt: number): Promise<void> {
      const pauseMs = gotAt - failedAt;
      context.expect(id !== failing.id || pauseMs >= SHORTEST_PAUSE_MS - CLOCK_GRAIN_MS, {
        expected: `${failing.id} waits at least ${SHORTEST_PAUSE_MS} ms after it failed (BACKOFF_BASE_MS is ${longTimeouts.BACKOFF_BASE_MS})`,
        seen: `it was given out again after ${Math.round(pauseMs)} ms`,
        about: { values: [failing.id] },
        shownBy: [failure, queue.lastLease],
      });
    }
  },
};
