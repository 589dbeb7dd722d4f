import { stageCheck } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = stageCheck({
  id: 'echoes',
  property: 'A node responds to an echo with its data',
  services: ['node1'],
  async run(context) {
    for (const data of ['hi', { text: 'grüß dich' }, 0, null])
      await new Messages(context).expectReply(
        'node1',
        { id: context.unique('echo'), type: 'echo', data },
        data,
      );
  },
});
