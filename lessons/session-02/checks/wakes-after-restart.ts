import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { expectWoken, WAIT_MS } from '../waiting.ts';

/** Half of this is usually longer than a restart, ms. */
const PAUSE_MS = 4_000;
const settings = { ...longTimeouts, BACKOFF_BASE_MS: `${PAUSE_MS}`, BACKOFF_MAX_MS: `${PAUSE_MS}` };

export const check = stageCheck({
  id: 'wakes-after-restart',
  property: 'A waiting worker gets a task when its pause ends, even if the broker restarted in between',
  hints: [
    'The pause began before the restart. What tells the new process that it has ended?',
    'Timers die with their process. At startup, start one for each pause that is still going on.',
  ],
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const { id } = await queue.add('fails before the restart');
    await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'not yet');
    await context.faults.restart('broker');
    await expectWoken(context, queue.lease('w2', WAIT_MS), `the pause of ${id} ends`, PAUSE_MS);
  },
});
