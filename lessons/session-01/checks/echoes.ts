import { step } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = step({
  id: 'echoes',
  promise: 'A node responds to an echo with its data',
  services: ['node1'],
  async run(trial) {
    for (const data of ['hi', { text: 'grüß dich' }, 0, null])
      await new Messages(trial).expectReply('node1', { id: trial.unique('echo'), type: 'echo', data }, data);
  },
});
