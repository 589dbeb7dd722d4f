import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'renews',
  property: "After a sequencer's restart, the other server's clients get messages again",
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat2;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    await context.faults.restart('chat2');
    const bob = await ChatClient.enter(context, 'chat2', 'bob', room);
    await bob.sayMany(room, 2);
    await alice.upTo(room, 2);
  },
});
