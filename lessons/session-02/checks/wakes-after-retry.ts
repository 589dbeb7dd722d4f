import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { workersWait } from '../long-runs/workers-wait.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { ARRIVES_MS, expectWoken, WAIT_MS } from '../waiting.ts';

const settings = { ...longTimeouts, MAX_RETRIES: '0' } as const;

export const check = stageCheck({
  id: 'wakes-after-retry',
  property: 'A waiting worker gets a dead letter as soon as it is retried',
  hints: [
    'With MAX_RETRIES at 0, one failure makes a dead letter. When a client retries it, what tells the waiting worker?',
    'Wake the waiting workers after a retry, as you do for a new task.',
  ],
  services: ['broker'],
  settings,
  longRun: workersWait,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const { id } = await queue.add('gets a second chance');
    await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'no eggs');
    const retry = async () => {
      await context.elapse(ARRIVES_MS);
      const path = `/task/${id}/retry`;
      context.expectStatus(await queue.broker.call('POST', path), 200, `POST ${path}`);
    };
    await Promise.all([expectWoken(context, queue.lease('w2', WAIT_MS), `${id} is retried`), retry()]);
  },
});
