import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectHistory } from '../../chat/history.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';

const ROOMS = 4;
const ROUNDS = 3;

export const check: Check = {
  id: 'two-servers-one-room',
  property: "Two users at different servers share a room, and each gets the other's messages once",
  hints: [
    'alice sends a message at chat1. How does it get to chat2, and which server numbers it?',
    'One server numbers all the messages in a room (sequence) and delivers them to both. Clients get each message only when it is delivered.',
    "`onSubscribe` has to remember who asked. A message goes to those servers once it's on disk, whether it came from `onMessage` or from `onPublish`.",
  ],
  chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    const bob = await ChatClient.connect(context, 'chat2', 'bob');
    for (let n = 0; n < ROOMS; n++) {
      const room = context.unique('den');
      await alice.join(room);
      await bob.join(room);
      for (let round = 0; round < ROUNDS; round++) {
        for (const [speaker, listener] of [
          [alice, bob],
          [bob, alice],
        ] as const) {
          const message = await speaker.say(room, `Grüße ${round} from ${speaker.user}`);
          const heard = await listener.upTo(room, message.sequenceNumber);
          context.expectEqual(heard.at(-1), message, `the message that ${listener.who} gets`);
        }
      }
      await expectHistory(context, room, 2 * ROUNDS);
      await alice.upTo(room, 2 * ROUNDS);
    }
    context.fact(`${ROOMS * ROUNDS * 2} messages in ${ROOMS} rooms, each delivered once at the other server`);
  },
};
