import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'survives-a-restart',
  property: 'After a restart, a server has its messages and knows their ids',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const said = [await alice.say(room, 'Hello!', 'first'), await alice.say(room, 'Anybody?')];
    await context.faults.restart('chat1');
    const back = await ChatClient.connect(context, 'chat1', 'alice', { name: 'alice/2' });
    expectMessages(context, (await back.join(room, 0)).messages, said, 'a join after the restart');
    context.expectEqual(
      await back.say(room, 'Hello!', 'first'),
      said[0],
      'the message in the second ack of "first"',
    );
    context.expectEqual((await back.say(room, 'Again!')).sequenceNumber, 3, 'the number of the next message');
  },
});
