import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'takes-reports',
  property: 'A worker can extend its lease, and complete or fail its task',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    for (const [action, fields, status, retries] of [
      ['extend', {}, 'processing', 0],
      ['complete', { result: 'hot' }, 'completed', 0],
      ['fail', { error: 'no eggs' }, 'pending', 1],
    ] as const) {
      const { id } = await queue.add(action);
      const { leaseId } = await queue.expectLease('w1', `${id} is waiting`);
      const path = `/task/${id}/${action}`;
      const response = await queue.broker.call('POST', path, { leaseId, ...fields });
      context.expectStatus(response, 200, `POST ${path}`);
      const task = queue.readTask(response.body, `the response to POST ${path}`);
      context.expectEqual(task, { ...task, status, retries, ...fields }, `the response to POST ${path}`);
    }
  },
});
