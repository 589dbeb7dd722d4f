import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { type ChatMessage, expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

/** More than a table of 1,000 or 1,024 entries holds. */
const MANY = 1_050;
const AT_ONCE = 50;

export const check = stageCheck({
  id: 'knows-an-id',
  property: 'A message that is sent again with the same id is still one message',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.enter(context, 'chat1', 'bob', room);
    const first = await alice.say(room, 'Hello!', 'm-1');
    context.expectEqual(
      await alice.say(room, 'Hello!', 'm-1'),
      first,
      'the message in the second ack of m-1',
    );
    const { sequenceNumber } = await bob.say(room, 'Hello!', 'm-1');
    context.expectEqual(sequenceNumber, 2, "the number of bob's message with the same id");
    await bob.upTo(room, 2);
    // chat1 numbers this room, too.
    await alice.expectError('not_joined', "a message to library, which alice hasn't joined,", () =>
      alice.post('library', 'Hello!', 'm-1'),
    );
    await alice.join('library');
    const elsewhere = await alice.say('library', 'Hello!', 'm-1');
    context.expectEqual(
      elsewhere.roomId,
      'library',
      "the room of alice's message with the same id to another room",
    );
    await alice.gets('library', 1, 'after her first try was refused', [
      'The first message with this id was refused, so it never existed. What does the server remember of it?',
      'Remember an id only when its message gets a number.',
    ]);
    await expectOldestKept(context, alice, first);
  },
});

/** A room keeps its first message and that message's id, however many follow. */
async function expectOldestKept(context: CheckContext, alice: ChatClient, first: ChatMessage): Promise<void> {
  const room = first.roomId;
  for (let sent = 0; sent < MANY; sent += AT_ONCE) {
    for (let n = 1; n < AT_ONCE; n++) alice.post(room, 'ha', `ha-${sent + n}`);
    await alice.say(room, 'ha', `ha-${sent}`);
  }
  const again = await alice.say(room, first.content, 'm-1');
  context.expect(again.id === first.id, {
    expected: `after ${MANY} other messages, m-1 is still message ${first.sequenceNumber}`,
    seen: `it has become message ${again.sequenceNumber}`,
    hints: [
      'A client can repeat a message however much later. For how long does the server know its id?',
      'Keep every id for as long as you keep its message.',
    ],
  });
  const carol = await ChatClient.connect(context, 'chat1', 'carol');
  const { messages } = await carol.join(room, 0);
  expectMessages(context, messages, await alice.upTo(room, MANY + 2), 'a join with after 0');
}
