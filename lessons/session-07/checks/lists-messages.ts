import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { readPage } from '../../chat/history.ts';
import { expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'lists-messages',
  property: "A room's messages can be read over HTTP",
  hints: ['Any name is a room, even one that nobody has used. Which messages does this request ask for?', ''],
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const unused = await readPage(context, 'chat1', room, 0, 5);
    context.expectEqual(unused, [], `the list of messages in ${room}, which nobody has used yet,`);
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const said = await alice.sayMany(room, 55);
    for (const [query, from, to] of [
      ['', 5, 55],
      ['?after=0', 0, 55],
      ['?after=2', 2, 55],
      ['?after=17&limit=5', 17, 22],
    ] as const) {
      const path = `/rooms/${room}/messages${query}`;
      const response = await context.node('chat1').call('GET', path);
      context.expectStatus(response, 200, `GET ${path}`);
      expectMessages(context, response.body, said.slice(from, to), `GET ${path}`);
    }
  },
});
