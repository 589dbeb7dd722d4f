import { step } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = step({
  id: 'counts',
  promise: 'A node adds to its counter',
  services: ['node1'],
  async run(trial) {
    let counter = 0;
    for (const n of [2, 3, -0.5]) {
      counter += n;
      await new Messages(trial).expectReply(
        'node1',
        { id: trial.unique('add'), type: 'add', data: { n } },
        { counter },
      );
    }
  },
});
