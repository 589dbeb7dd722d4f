import {
  type CheckContext,
  type Invariant,
  type LongRun,
  withInvariant,
} from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** More than an integer has bits. */
const FAILURES = 70;
const BASE_MS = 50;
const MAX_MS = 400;
const settings = {
  ...longTimeouts,
  BACKOFF_BASE_MS: String(BASE_MS),
  BACKOFF_MAX_MS: String(MAX_MS),
  MAX_RETRIES: String(FAILURES),
};

const PAUSE_STAYS: Invariant = {
  property: "A task's pause stays within its limits, however often it fails",
  hint: 'The first pauses were right. Work out the ceiling for this many retries by hand, one operation at a time. Does every result still fit its type?',
  chapter: 'promises/workqueue.md#failed-delivery',
};

/** One task fails again and again. */
export const manyFailures: LongRun = {
  settings,
  run: (context) => withInvariant(PAUSE_STAYS, () => run(context)),
};

async function run(context: CheckContext): Promise<void> {
  const queue = new Queue(context, settings);
  let grant = await queue.leaseNew('never works');
  const { id } = grant.task;
  for (let failure = 1; failure <= FAILURES; failure++) {
    const ceiling = Math.min(BASE_MS * 2 ** (failure - 1), MAX_MS);
    const expected = `after failure ${failure}, the pause of ${id} is ${ceiling / 2} to ${ceiling} ms`;
    const failedAt = performance.now();
    context.expectStatus(await queue.fail(grant, 'no eggs'), 200, `failure ${failure} of ${id}`);
    grant = await queue.expectLease('w1', expected);
    const pauseMs = grant.gotAt - failedAt;
    context.expect(pauseMs >= ceiling / 2 - CLOCK_GRAIN_MS, {
      expected,
      seen: `it was given out again after ${Math.round(pauseMs)} ms`,
      about: { values: [id] },
    });
  }
}
