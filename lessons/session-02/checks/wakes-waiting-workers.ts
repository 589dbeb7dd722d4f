import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { expectWoken, WAIT_MS } from '../waiting.ts';

const settings = {
  LEASE_MS: '500',
  BACKOFF_BASE_MS: '200',
  BACKOFF_MAX_MS: '200',
  MAX_RETRIES: '50',
} as const;

export const check = stageCheck({
  id: 'wakes-waiting-workers',
  property: 'A waiting worker gets a task as soon as its pause ends, or its lease runs out',
  hints: [
    'A task became available, but no request arrived at that moment. What tells the waiting worker? If a timer does, what happens when it fires a millisecond early?',
    'Start a timer for the end of each pause and each lease, and look for a task again when it fires.',
  ],
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const { id } = await queue.add('comes back twice');
    await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'not yet');
    await expectWoken(context, queue.lease('w2', WAIT_MS), `the pause of ${id} ends`);
    await expectWoken(context, queue.lease('w3', WAIT_MS), `the lease of ${id} runs out`);
  },
});
