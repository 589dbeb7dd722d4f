import type { Trial } from '../../../src/verify/authoring.ts';
import { step } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'lists-tasks',
  promise: 'The broker lists and counts its tasks',
  services: ['broker'],
  settings: calm,
  async run(trial: Trial) {
    const queue = new Queue(trial, calm);
    for (const dish of ['soup', 'pasta']) await queue.add(dish);
    trial.expectEqual(
      (await queue.tasks()).map((task) => task?.payload),
      ['soup', 'pasta'],
      'the payloads in GET /tasks',
    );
    await queue.expectViewsAgree();
  },
});
