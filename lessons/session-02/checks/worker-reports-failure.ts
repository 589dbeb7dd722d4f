import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'worker-reports-failure',
  property: 'A worker reports that its work has failed, and goes on',
  hints: [
    "The work has failed, and the lease won't run out for a minute. How does the broker find out sooner?",
    'Send POST /task/:id/fail with the leaseId and a non-empty error, and then ask for the next task.',
  ],
  services: ['broker', 'worker1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const { id } = await queue.add({ op: 'fail', times: 1 });
    const done = await queue.expectCompleted(
      `worker1 reports a failure of ${id}, and completes it the next time`,
      [id],
    );
    context.expectEqual(done.get(id)?.retries, 1, `the retries of ${id}, which fails once,`);
  },
});
