import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { longTimeouts } from '../settings.ts';

const NAMES = ['alice', 'bob', 'carol'];
const ROUNDS = 4;

export const check: Check = {
  id: 'everyone-in-the-room',
  property: 'A message reaches everyone in the room once, including its sender',
  hints: [
    'Somebody sends a message to the room. Who gets it, the sender included, and what makes it different from all others?',
    'join adds the connection to the room, and publish sends to all connections in it. Every message has an id and a number of its own.',
    "Keep each room's sockets in a set, so that a second join adds nothing. `onMessage` sends the message to all of them, besides the `ack`.",
  ],
  chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
  live: 'messages go over real WebSockets',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('den');
    const clients = [];
    for (const name of NAMES) {
      const client = await ChatClient.connect(context, 'chat1', name);
      const { sequenceNumber } = await client.join(room);
      context.expectEqual(sequenceNumber, 0, `the sequenceNumber of ${room} before its first message`);
      clients.push(client);
    }
    // A client that joins twice is still in the room once.
    await clients[1]!.join(room);
    for (let n = 1; n <= ROUNDS * clients.length; n++) {
      const speaker = clients[n % clients.length]!;
      const { sequenceNumber } = await speaker.say(room, `number ${n}`);
      context.expectEqual(
        sequenceNumber,
        n,
        `the number of the message that ${speaker.user} sent as number ${n} to ${room}`,
      );
    }
    const last = ROUNDS * clients.length;
    const ids = new Set((await clients[0]!.upTo(room, last)).map(({ id }) => id));
    context.expectEqual(ids.size, last, `how many different ids the ${last} messages of ${room} have`);
    for (const client of clients) {
      const messages = await client.upTo(room, last);
      for (const [index, { content, userId, roomId }] of messages.entries()) {
        const posted = { content: `number ${index + 1}`, userId: NAMES[(index + 1) % 3], roomId: room };
        context.expectEqual(
          { content, userId, roomId },
          posted,
          `message ${index + 1} as ${client.who} gets it`,
        );
      }
    }
    context.fact(`${last} messages of three users reached all three, in the same order`);
  },
};
