import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { expectRefused } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';

/** The most messages in one response. */
const PAGE = 100;

export const check = stageCheck({
  id: 'serves-a-subscriber',
  property: 'A sequencer gives another server the messages that it asks for',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const said = await alice.sayMany(room, 18);
    const request = { roomId: room, server: 'chat2', after: 17 };
    const response = await context.node('chat1').call('POST', '/_subscribe', request);
    context.expectStatus(response, 200, 'POST /_subscribe');
    expectMessages(context, response.body?.messages, said.slice(17), 'POST /_subscribe with after 17');
    context.expectEqual(response.body.sequenceNumber, 18, '"sequenceNumber" in the response');
    said.push(...(await alice.sayMany(room, PAGE + 1 - said.length)));
    for (const after of [0, 1, PAGE, PAGE + 1]) {
      const what = `POST /_subscribe with after ${after}`;
      const { body } = await context.node('chat1').call('POST', '/_subscribe', { ...request, after });
      // A page can be shorter, as long as it isn't empty.
      const count = Math.min(body?.messages?.length || 1, PAGE);
      expectMessages(context, body?.messages, said.slice(after, after + count), what);
      context.expectEqual(body.sequenceNumber, said.length, `"sequenceNumber" in the response to ${what}`);
    }
    const foreign = { ...request, roomId: ROOM_BY_SEQUENCER.chat2 };
    await expectRefused(context, 'chat1', ['POST', '/_subscribe', foreign, 400, 'wrong_node']);
  },
});
