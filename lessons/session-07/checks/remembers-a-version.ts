import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf, tellPresence } from '../../chat/presence.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { shortPresenceTimeout } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'remembers-a-version',
  property: "A silent server's users go offline, and an old list doesn't bring them back",
  hints: [
    "A silent server's list counts as empty. What do you still need in order to recognize an older one?",
    '',
  ],
  services: ['chat1'],
  settings: shortPresenceTimeout,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room, { mayBeMissed: true });
    await tellPresence(context, room, 7, ['bob']);
    await alice.sees('bob', room, 'offline', 'chat2 has sent nothing for PRESENCE_TIMEOUT_MS');
    await tellPresence(context, room, 7, ['bob']);
    const presence = await presenceOf(context, 'chat1', room);
    // If a busy machine has cost alice her connection, this makes the check inconclusive.
    await alice.ping();
    expectOnline(context, presence, ['alice'], `after a late copy of version 7, GET /rooms/${room}/presence`);
  },
});
