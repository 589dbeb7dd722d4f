import {
  type Check,
  type CheckContext,
  type Hints,
  type UncheckedJson,
  withHints,
} from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectHistory } from '../../chat/history.ts';
import type { ChatMessage } from '../../chat/message.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';

const AT_ONCE = 5;
/** How many other messages are sent before an id is used again. */
const SINCE = 100;

/**
 * Separators that code might put between a user and an id. With a hyphen, `a` and `b-c` look like `a-b` and
 * `c`.
 */
const BETWEEN = ['', ':', '-', '/', '|', ' '];
/** Pairs of a user and an id. Each is a different message, whatever the pair looks like. */
const PAIRS: (readonly [user: string, id: string])[] = [
  ...BETWEEN.flatMap((mark) => [['eve', `x${mark}y`] as const, [`eve${mark}x`, 'y'] as const]),
  // These names have a special meaning in programs.
  ['__proto__', 'toString'],
  ['constructor', 'name'],
];

const PAIR_IS_THE_KEY: Hints = [
  'Each of these messages has its own pair of a user and an id, and both can have any characters. Can two pairs look the same to your code?',
  'Joining the two with a separator is ambiguous. Keep them apart, for example with a table for each user.',
];

export const check: Check = {
  id: 'one-message-for-one-id',
  property:
    'Each clientMessageId of a user is one message, at both servers, at the same time, and after a restart',
  hints: [
    'A client that has no ack sends its message again, to either server, even while the first copy is on its way to the disk. Who recognizes it, and how?',
    'sequence first checks whether the room already knows the draft (room.find), by user and clientMessageId.',
    "Only the sequencer can recognize a repeat. One that arrives during the first copy's sync has to wait for that copy, and then return it.",
  ],
  chapter: 'real-time/10-chat-system.md#did-my-message-count',
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    for (const sequencer of SERVERS) {
      const { room, last } = await roomOf(context, sequencer);
      const here = await ChatClient.connect(context, 'chat1', 'alice', { name: 'alice/1' });
      const there = await ChatClient.connect(context, 'chat2', 'alice', { name: 'alice/2' });
      const bob = await ChatClient.connect(context, 'chat2', 'bob');
      for (const client of [here, there, bob]) await client.join(room);
      const id = context.unique('once');
      const requests = Array.from({ length: AT_ONCE }, (_, n) =>
        (n % 2 ? there : here).say(room, 'once', id),
      );
      const responses = await Promise.all(requests);
      const later = await there.say(room, 'once', id);
      for (const response of responses)
        context.expectEqual(response, later, `the message with the id ${id}`, {
          about: { values: [id] },
          impact: 'a message is sent again, and gets two different acknowledgments',
          shownBy: [here.frameWith(response) ?? there.frameWith(response), there.frameWith(later)],
        });
      context.expectEqual(later.sequenceNumber, last + 1, `its number in ${room}`);
      const other = await bob.say(room, 'from another user', id);
      context.expectEqual(other.sequenceNumber, last + 2, `the number of bob's message with the same id`);
      await context.faults.restart(sequencer);
      const back = await ChatClient.enter(context, sequencer, 'alice', room, { name: 'alice/3' });
      const again = await back.say(room, 'once', id);
      context.expectEqual(again, later, `the message with the id ${id}, after ${sequencer} was killed,`, {
        about: { values: [id] },
        shownBy: [there.frameWith(later), back.frameWith(again)],
      });
      const next = await back.say(room, 'something new');
      context.expectEqual(next.sequenceNumber, last + 3, `the number of the next message in ${room}`);
      await expectNoOther(context, back, room, id, later);
      await expectHistory(context, room, last + 3);
      if (sequencer === 'chat2') continue;
      await withHints(PAIR_IS_THE_KEY, () => expectOneEach(context, sequencer, room, last + 4));
      // They all say the same, and each has its own id.
      const others = await Promise.all(Array.from({ length: SINCE }, () => back.say(room, 'ha')));
      const numbers = new Set(others.map(({ sequenceNumber }) => sequenceNumber));
      context.expectEqual(numbers.size, SINCE, `how many numbers ${SINCE} messages with the same text have`);
      const muchLater = await back.say(room, 'once', id);
      context.expectEqual(muchLater, later, `the message with the id ${id}, after ${SINCE} others,`, {
        about: { values: [id] },
        shownBy: [there.frameWith(later), back.frameWith(muchLater)],
      });
      await bob.upTo(room, last + 3 + PAIRS.length + SINCE);
    }
    context.fact(`sent ${AT_ONCE + 4} times, at two servers and after a restart, and it's still one message`);
  },
};

/** Each pair of a user and an id is a separate message, numbered from `first` on. */
async function expectOneEach(
  context: CheckContext,
  server: string,
  room: string,
  first: number,
): Promise<void> {
  for (const [n, [user, id]] of PAIRS.entries()) {
    const client = await ChatClient.enter(context, server, user, room);
    const { sequenceNumber } = await client.say(room, `${user} and ${id}`, id);
    context.expectEqual(
      sequenceNumber,
      first + n,
      `the number of the message from the user "${user}" with the id "${id}"`,
    );
    client.socket.close();
  }
}

/** The same id with different content is the same message, or an error that the client is told about, but never a second message. */
async function expectNoOther(
  context: CheckContext,
  client: ChatClient,
  room: string,
  id: string,
  known: ChatMessage,
): Promise<void> {
  const from = client.socket.frames.length;
  client.post(room, 'with different content', id);
  const isResponse = (body: UncheckedJson) =>
    body?.type === 'error' || (body?.type === 'ack' && body.clientMessageId === id);
  const response = await context.eventually(
    `sending ${id} again with different content gets a response`,
    () => {
      client.expectOpen(`sending ${id} again with different content gets a response`);
      return client.socket.frames.slice(from).find(({ body }) => isResponse(body))?.body;
    },
  );
  if (response.type === 'ack')
    context.expectEqual(
      response.message,
      known,
      `the message with the id ${id}, sent with different content,`,
      { about: { values: [id] } },
    );
}
