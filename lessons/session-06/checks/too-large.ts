import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { longTimeouts } from '../settings.ts';

const LIMIT_BYTES = 64 * 1024;

export const check: Check = {
  id: 'too-large',
  property: 'A frame of 64 KiB arrives, and a larger one closes only the connection it came on, with 1009',
  hints: [
    'How much of a frame does a server have to read to know that it is too large? Where does the frame say so?',
    "The provided server tells the WebSocket library its limit, so your functions don't have to deal with it.",
    'The plumbing closes that connection, and then calls `onClose`, as for any other.',
  ],
  chapter: 'real-time/08-websockets.md#frames-and-close-codes',
  services: ['chat1'],
  settings: longTimeouts,
  worthKeeping: 'The provided code sets the limit; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.enter(context, 'chat1', 'bob', room);
    const fits = await bob.say(room, contentFor(room, LIMIT_BYTES), ID);
    context.expectEqual((await alice.upTo(room, 1))[0]?.content.length, fits.content.length, 'its length');
    bob.post(room, contentFor(room, LIMIT_BYTES + 1), ID);
    await bob.expectClosed(1009, 'a frame of one byte more than 64 KiB closes its connection with 1009');
    await alice.sees('bob', room, 'offline', 'his connection was closed');
    const next = await alice.say(room, 'that was long');
    context.expectEqual(
      next.sequenceNumber,
      2,
      "the number of the next message, because the large frame isn't one,",
    );
    context.fact('65,536 bytes arrived whole, 65,537 were refused with 1009');
  },
};

const ID = 'x'.repeat(12);

/** Content that makes the whole frame this many bytes long. */
function contentFor(roomId: string, bytes: number): string {
  const frame = { type: 'message', roomId, content: '', clientMessageId: ID };
  return 'z'.repeat(bytes - JSON.stringify(frame).length);
}
