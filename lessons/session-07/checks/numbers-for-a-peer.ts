import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { readMessage } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { expectRefused } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'numbers-for-a-peer',
  property: 'A sequencer numbers the messages that another server sends it',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const draft = { roomId: room, userId: 'bob', content: 'Hello!', clientMessageId: 'm-1' };
    const response = await context.node('chat1').call('POST', '/_publish', draft);
    context.expectStatus(response, 200, 'POST /_publish');
    const message = readMessage(context, response.body?.message, '"message" in the response');
    context.expectEqual(await alice.upTo(room, 1), [message], 'the messages that alice gets');
    const foreign = { ...draft, roomId: ROOM_BY_SEQUENCER.chat2 };
    await expectRefused(context, 'chat1', ['POST', '/_publish', foreign, 400, 'wrong_node']);
  },
});
