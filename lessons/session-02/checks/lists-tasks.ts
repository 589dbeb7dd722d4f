import type { CheckContext } from '../../../src/verify/authoring.ts';
import { step } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'lists-tasks',
  promise: 'The broker lists and counts its tasks',
  services: ['broker'],
  settings: calm,
  async run(context: CheckContext) {
    const queue = new Queue(context, calm);
    for (const dish of ['soup', 'pasta']) await queue.add(dish);
    context.expectEqual(
      (await queue.tasks()).map((task) => task?.payload),
      ['soup', 'pasta'],
      'the payloads in GET /tasks',
    );
    await queue.expectViewsAgree();
  },
});
