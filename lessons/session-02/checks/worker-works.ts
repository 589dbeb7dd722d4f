import type { CheckContext } from '../../../src/verify/authoring.ts';
import { step } from '../../shared/stages.ts';
import { ODD_ID, Queue } from '../queue.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'worker-works',
  promise: 'A worker completes one task after another',
  services: ['broker', 'worker1'],
  settings: calm,
  async run(context: CheckContext) {
    const queue = new Queue(context, calm);
    for (const dish of ['soup', ODD_ID]) {
      const { id } = await queue.add(dish, context.unique(dish));
      const done = await queue.expectCompleted(`worker1 completes ${id}`, [id]);
      context.expectEqual(done.get(id)?.result, dish, `the result of ${id}`);
    }
  },
});
