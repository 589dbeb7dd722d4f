import { stageCheck } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';

export const check = stageCheck({
  id: 'lists-messages',
  property: 'A node lists the messages that it has handled',
  services: ['node1'],
  async run(context) {
    const messages = new Messages(context);
    const sent = ['one', 'two'].map((data) => ({
      id: context.unique('echo'),
      type: 'echo',
      from: 'node2',
      data,
    }));
    for (const message of sent) await messages.expectReply('node1', message, message.data);
    const listed = (await messages.inbox('node1')).map((entry) => ({
      id: entry?.id,
      type: entry?.type,
      from: entry?.from,
      data: entry?.data,
    }));
    context.expectEqual(listed, sent, "node1's inbox");
  },
});
