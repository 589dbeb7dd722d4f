import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { brief } from '../../shared/brief.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'left-is-left',
  property:
    "After you leave a room, you get no more of its messages and can't send any, but you can come back",
  hints: [
    'Someone leaves a room. What has to be forgotten, and what has to stay as it is?',
    'leave is the reverse of join: the room forgets the connection, the connection forgets the room, and the others are told. Other rooms and the number of the last message stay the same.',
  ],
  chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('den');
    const hall = context.unique('hall');
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    for (const client of [alice, bob]) {
      await client.join(room);
      await client.join(hall);
    }
    await alice.say(room, 'all here?');
    await bob.upTo(room, 1);
    await bob.leave(room);
    await alice.sees('bob', room, 'offline', 'he left');
    await alice.say(room, 'he is gone');
    // Frames arrive in order, so once bob has this message, he would have gotten the previous one, too.
    await alice.say(hall, 'can you hear me?');
    await bob.upTo(hall, 1);
    const heard = bob.view(room).messages.length;
    context.expect(heard === 1, {
      expected: `bob, who left ${room}, gets none of its messages`,
      seen: `he got ${brief(bob.view(room).messages.at(-1))}`,
      impact: `bob has left ${room}, and still gets its messages`,
      shownBy: [
        bob.socket.frames.find(({ body }) => body?.type === 'left'),
        bob.frameWith(bob.view(room).messages.at(-1)),
      ],
      about: { nodes: ['bob'], values: [room] },
    });
    const stillThere = alice.view(hall).statusesOf('bob').at(-1);
    context.expect(stillThere === 'online', {
      expected: `bob left ${room}, and is still online in ${hall}`,
      seen: `alice was told that he is ${stillThere}`,
      about: { nodes: ['alice'], fields: { userId: 'bob', roomId: hall } },
    });
    // He can still send messages there, too.
    await bob.say(hall, 'I can');
    await bob.expectError('not_joined', `a message from bob to ${room}, which he left,`, () =>
      bob.post(room, 'psst'),
    );
    const leaveAgain = () => bob.socket.send({ type: 'leave', roomId: room });
    await bob.expectError('not_joined', `a second leave of ${room} by bob`, leaveAgain);
    const { presence } = await alice.join(room);
    context.expect(!presence.some((each) => each?.userId === 'bob' && each.status === 'online'), {
      expected: `the presence in ${room} doesn't show bob, who left, as online`,
      seen: brief(presence),
    });
    const back = await ChatClient.enter(context, 'chat1', 'bob', room, { name: 'bob/2' });
    await alice.sees('bob', room, 'online', 'he came back');
    await bob.expectError('not_joined', `a leave of ${room} by bob's first connection`, leaveAgain);
    await alice.say(room, 'welcome');
    await back.upTo(room, 3);
    context.expect(alice.view(room).statusesOf('bob').at(-1) === 'online', {
      expected: `a leave that is refused changes nothing: bob's second connection is still in ${room}`,
      seen: 'alice was told that he is offline',
      about: { nodes: ['alice'], fields: { userId: 'bob', roomId: room } },
      hints: [
        "A connection that isn't in the room asks to leave it. What happens before it's refused?",
        'Check whether this connection is a member before you change or announce anything.',
      ],
    });
    for (const client of [alice, back]) await client.leave(room);
    const { sequenceNumber } = await alice.join(room);
    context.expectEqual(
      sequenceNumber,
      3,
      `the sequenceNumber of ${room} for alice, the first to come back after everyone left,`,
    );
    context.fact('bob left, got no messages, was refused, came back, and got messages again');
  },
};
