import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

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
    await alice.join('library');
    const elsewhere = await alice.say('library', 'Hello!', 'm-1');
    context.expectEqual(
      elsewhere.roomId,
      'library',
      "the room of alice's message with the same id to another room",
    );
  },
});
