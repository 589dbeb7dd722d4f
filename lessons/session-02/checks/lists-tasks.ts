import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'lists-tasks',
  property: 'The broker lists and counts its tasks',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    for (const dish of ['soup', 'pasta']) await queue.add(dish);
    context.expectEqual(
      (await queue.tasks()).map((task) => task?.payload),
      ['soup', 'pasta'],
      'the payloads in GET /tasks',
    );
    await queue.expectViewsAgree();
  },
});
