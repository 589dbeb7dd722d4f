import {
  type CheckContext,
  type Invariant,
  type LongRun,
  withInvariant,
} from '../../../src/verify/authoring.ts';
import { MINUTE_MS, passMinutes } from '../../shared/long-runs.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const settings = { ...longTimeouts, LEASE_MS: '3000' } as const;
const MINUTES = 2;

const KEEPS_ASKING: Invariant = {
  property: 'A worker keeps asking for tasks, however long there are none',
  hint: "A 204 isn't a failure. What counts up or grows with each one, and what does a request whose time is up leave behind at the broker?",
  chapter: 'promises/workqueue.md#workers',
};
const LEASE_LASTS: Invariant = {
  property: 'A lease lasts as long as its worker is working',
  hint: 'The first extensions worked. Did the worker stop sending them, or did the broker end the lease anyway?',
  chapter: 'promises/workqueue.md#work',
};

/** A worker has nothing to do for minutes, and then gets a task that takes minutes. */
export const longWork: LongRun = {
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    await withInvariant(KEEPS_ASKING, async () => {
      await passMinutes(context, MINUTES);
      const { id } = await queue.add('soup');
      await queue.expectCompleted(`after ${MINUTES} idle minutes, worker1 completes ${id}`, [id]);
    });
    await withInvariant(LEASE_LASTS, async () => {
      const { id } = await queue.add({ op: 'sleep', ms: MINUTES * MINUTE_MS });
      const expected = `worker1 completes ${id}, which takes ${MINUTES} min, under its first lease`;
      await passMinutes(context, MINUTES, async () => {
        const { retries, error } = await queue.task(id);
        context.expect(retries === 0, { expected, seen: `that delivery failed: ${error}` });
      });
      await queue.expectCompleted(expected, [id]);
    });
  },
};
