import { type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf, tellPresence } from '../../chat/presence.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

const OLD_LIST: Hints = [
  'Lists can overtake each other, or arrive twice. How does the server recognize one that is not new?',
  "Remember each server's highest version, and ignore a list unless its version is higher.",
];

export const check = stageCheck({
  id: 'hears-of-users',
  property: 'A server shows the users that another server tells it about',
  hints: [
    'A newer list replaces the last one, even if it is empty. Who is online now, and who was before?',
    "Keep each server's last list. Compare who is online before and after you replace it, counting your own clients, too.",
  ],
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const tell = (version: number, ...users: string[]) => tellPresence(context, room, version, users);
    await tell(7, 'alice', 'bob');
    await alice.sees('bob', room, 'online', 'he is in the list of chat2');
    await tell(9, 'carol');
    await alice.sees('bob', room, 'offline', 'he is no longer in the list of chat2');
    await tell(8, 'bob');
    await tell(9, 'bob');
    const what = `after versions 9, 8, and 9 again, GET /rooms/${room}/presence`;
    const presence = await presenceOf(context, 'chat1', room);
    await withHints(OLD_LIST, () => expectOnline(context, presence, ['alice', 'carol'], what));
    await tell(10);
    await alice.sees('carol', room, 'offline', 'the list of chat2 is empty');
  },
});
