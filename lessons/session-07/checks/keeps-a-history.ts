import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'keeps-a-history',
  property: 'A client that joins gets the messages that it missed',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const said = await alice.sayMany(room, 55);
    for (const after of [53, 0, 55, undefined]) {
      const bob = await ChatClient.connect(context, 'chat1', 'bob');
      const { messages } = await bob.join(room, after);
      expectMessages(context, messages, said.slice(after ?? -50), `a join with after ${after ?? 'left out'}`);
    }
  },
});
