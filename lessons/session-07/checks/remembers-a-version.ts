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
    "When a server's time is up, empty its list, but keep its version.",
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
    await tellPresence(context, room, 8, ['bob']);
    // On a busy machine, he may be offline again before the check looks, so it looks at all that alice was told.
    const told = () => alice.view(room).statusesOf('bob').join(', ');
    const expected =
      'after version 8 and another silence, alice is told that bob is online, and offline again';
    const isTold = () => {
      alice.expectOpen(expected);
      return /offline, .*online, .*offline$/.test(told());
    };
    await context.eventually(expected, isTold, {
      seen: () => `since the start, she was told: ${told()}`,
      about: { nodes: ['alice'], fields: { userId: 'bob' } },
      hints: [
        'chat2 came back with the same users, and fell silent again. What is left over from its first silence?',
        'Compare a new list with what counts now, which is an empty one. Each new list starts the timeout again.',
      ],
    });
  },
});
