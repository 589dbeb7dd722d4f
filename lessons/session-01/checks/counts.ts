import { stageCheck } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = stageCheck({
  id: 'counts',
  property: 'A node adds to its counter',
  services: ['node1'],
  async run(context) {
    let counter = 0;
    for (const n of [2, 3, -0.5]) {
      counter += n;
      await new Messages(context).expectReply(
        'node1',
        { id: context.unique('add'), type: 'add', data: { n } },
        { counter },
      );
    }
  },
});
