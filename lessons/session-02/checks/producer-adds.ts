import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { working } from '../settings.ts';

export const check = stageCheck({
  id: 'producer-adds',
  property: 'The producer adds its tasks',
  services: ['broker', 'producer'],
  settings: working,
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    let count = 0;
    const hasAll = async () => {
      count = (await queue.tasks()).length;
      return count === Number(working.PRODUCER_TASKS);
    };
    await context.eventually(`the producer adds ${working.PRODUCER_TASKS} tasks (PRODUCER_TASKS)`, hasAll, {
      seen: () => `the broker has ${count}`,
    });
  },
});
