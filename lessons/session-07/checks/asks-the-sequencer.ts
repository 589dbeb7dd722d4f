import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { readPage } from '../../chat/history.ts';
import { expectMessages } from '../../chat/message.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'asks-the-sequencer',
  property: "A message to another server's room gets its number there",
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat2;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const said = await alice.sayMany(room, 2);
    expectMessages(
      context,
      await readPage(context, 'chat2', room, 0, 10),
      said,
      `the history of ${room} at chat2`,
    );
  },
});
