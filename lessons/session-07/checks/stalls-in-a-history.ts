import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

const CONTENT = 'z'.repeat(60_000);
/** In virtual time, a history of this many messages doesn't fit into the network's buffers. */
const HISTORY = 27;
/** Long enough for a server to notice that a connection has broken. */
const NOTICE_MS = 200;

export const check = stageCheck({
  id: 'stalls-in-a-history',
  property: 'A client that stops reading during its history is dropped like any other slow reader',
  hints: [
    "The history doesn't count toward MAX_BUFFER_BYTES. What about the messages that wait behind it?",
    "Keep looking at `socket.bufferedBytes()` for each message, even while `sendAndWait` hasn't returned.",
  ],
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    for (let n = 0; n < HISTORY; n++) await alice.say(room, CONTENT);
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    bob.socket.pauseReading();
    bob.socket.send({ type: 'join', roomId: room, after: 0 });
    const status = () => alice.view(room).statusesOf('bob').at(-1);
    // A real network's buffers hold several megabytes.
    const megabytes = context.virtual ? 3 : 24;
    for (let bytes = 0; bytes < megabytes * 1e6 && status() !== 'offline'; bytes += CONTENT.length) {
      await alice.say(room, CONTENT);
    }
    // A server may let bob in only after his history, and then alice never hears of him.
    if (status() !== undefined) {
      const why = `he hasn't read his history, or the ${megabytes} MB that followed it`;
      await alice.sees('bob', room, 'offline', why);
    }

    bob.socket.cut();
    await context.elapse(NOTICE_MS);
    await context.eventually(
      "bob isn't online after his connection has broken",
      () => status() !== 'online',
      {
        seen: () => `alice was told: ${alice.view(room).statusesOf('bob').join(', ')}`,
        about: { nodes: ['alice'], fields: { userId: 'bob' } },
        hints: [
          'Sending a history ends when the connection does. What does the join do after that?',
          'Tell the room about a newcomer before you wait for the history to be sent, or look at the connection again.',
        ],
      },
    );
  },
});
