import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { listedRoom } from '../../chat/presence.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'finds-the-sequencer',
  property: 'Each server knows which server numbers the messages of a room',
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    const rooms = {
      chat1: ['cellar', 'library', 'den', 'studio'],
      chat2: ['garden', 'attic', 'porch', 'hall'],
    };
    for (const server of SERVERS) {
      const client = await ChatClient.connect(context, server, 'alice');
      for (const room of rooms[server]) {
        await client.join(room);
        const { sequencer, sequenceNumber } = await listedRoom(context, server, room);
        const what = `what GET /rooms at ${server} says about ${room}`;
        context.expectEqual({ sequencer, sequenceNumber }, { sequencer: server, sequenceNumber: 0 }, what);
      }
    }
  },
});
