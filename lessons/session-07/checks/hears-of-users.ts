import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'hears-of-users',
  promise: 'A server shows the users that another server tells it about',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const tell = async (version: number, ...users: string[]) => {
      const presence = users.map((userId) => ({
        userId,
        roomId: room,
        status: 'online',
        lastSeen: Date.now(),
      }));
      const response = await context
        .node('chat1')
        .call('POST', '/_presence', { server: 'chat2', version, presence });
      context.expectStatus(response, 200, 'POST /_presence');
    };
    await tell(7, 'alice', 'bob');
    await alice.sees('bob', room, 'online', 'he is in the list of chat2');
    await tell(9, 'carol');
    await alice.sees('bob', room, 'offline', 'he is no longer in the list of chat2');
    await tell(8, 'bob');
    const what = `after version 9 and then 8, GET /rooms/${room}/presence`;
    expectOnline(context, await presenceOf(context, 'chat1', room), ['alice', 'carol'], what);
  },
});
