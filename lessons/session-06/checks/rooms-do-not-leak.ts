import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { listedRoom } from '../../chat/presence.ts';
import { brief } from '../../shared/brief.ts';
import { longTimeouts } from '../settings.ts';

const ROUNDS = 6;

export const check: Check = {
  id: 'rooms-do-not-leak',
  property: 'Messages and presence stay in their room, and each room has its own numbers',
  hints: [
    'People are talking in several rooms at the same time. What does each room have for itself?',
    'Each room has its own members and its own numbers, under its full name, in capitals or not. Only members can send messages to it.',
  ],
  chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('club');
    // A name that starts with the other one is a different name.
    const other = `${room}-2`;
    // The same name in capitals is a different name, too.
    const capitals = room.toUpperCase();
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.enter(context, 'chat1', 'bob', other);
    const carol = await ChatClient.connect(context, 'chat1', 'carol');
    const dave = await ChatClient.enter(context, 'chat1', 'dave', capitals);
    const joined = await carol.join(room);
    context.expect(!joined.presence.some((each) => each?.userId === 'bob'), {
      expected: `the presence in ${room} doesn't include bob, who is only in ${other}`,
      seen: brief(joined.presence),
    });
    await carol.join(other);
    for (const name of [room, other, capitals]) await listedRoom(context, 'chat1', name);
    await alice.expectError('not_joined', `a message from alice to ${other}, which she hasn't joined,`, () =>
      alice.post(other, 'through the wall'),
    );
    for (let n = 1; n <= ROUNDS; n++) {
      const one = await alice.say(room, `in ${room}`);
      const two = await bob.say(other, `in ${other}`);
      context.expectEqual(one.sequenceNumber, n, `the number of message ${n} in ${room}`);
      context.expectEqual(two.sequenceNumber, n, `the number of message ${n} in ${other}`);
    }
    const loud = await dave.say(capitals, `in ${capitals}`);
    context.expectEqual(loud.sequenceNumber, 1, `the number of the first message in ${capitals}`);
    for (const [client, its, foreign] of [
      [alice, [room], [other, capitals]],
      [bob, [other], [room, capitals]],
      [carol, [room, other], [capitals]],
      [dave, [], [room, other]],
    ] as const) {
      for (const name of its) {
        const messages = await client.upTo(name, ROUNDS);
        const wrong = messages.find(({ content }) => content !== `in ${name}`);
        context.expect(wrong === undefined, {
          expected: `every message that ${client.who} gets from ${name} was sent there`,
          seen: brief(wrong),
          about: { nodes: [client.user], values: [wrong?.content] },
        });
      }
      for (const name of foreign) client.expectNothingOf(name);
    }
    context.fact(
      `${2 * ROUNDS} messages in two rooms, numbered from 1 in each room, and delivered only there`,
    );
  },
};
