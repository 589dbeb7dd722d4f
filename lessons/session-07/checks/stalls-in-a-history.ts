import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

const CONTENT = 'z'.repeat(60_000);
/** In virtual time, a history of this many messages doesn't fit into the network's buffers. */
const HISTORY = 27;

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
    if (status() === undefined) return;
    await alice.sees(
      'bob',
      room,
      'offline',
      `he hasn't read his history, or the ${megabytes} MB that followed it`,
    );
  },
});
