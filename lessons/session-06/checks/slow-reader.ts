import {
  type Check,
  type CheckContext,
  type Hints,
  lookAt,
  withHints,
} from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { longTimeouts } from '../settings.ts';

/** Enough that the server sends to some of them after the slow reader, whatever order it uses. */
const LISTENERS = ['carol', 'dave', 'erin', 'frank', 'grace', 'heidi'];
const MESSAGE_BYTES = 40_000;
const LIMIT_BYTES = 1024 * 1024;
/** More than the limit plus everything that can be on its way between two programs on one machine. */
const MAX_BYTES = 24_000_000;
/** A simulated connection holds only 256 KiB. */
const MAX_VIRTUAL_BYTES = 3_000_000;

const OTHERS_GO_ON: Hints = [
  "The others have to get this message, too. Does the server wait for the slow reader, or drop it while it's going through the room?",
  "Never wait for a member. Dropping one changes the room's members, so loop over a copy.",
];

export const check: Check = {
  id: 'slow-reader',
  property:
    "A client that stops reading delays no one else, and is dropped before it fills the server's memory",
  hints: [
    "Five hundred clients are in the room, and one of them doesn't read. Who waits for it, and where are the messages it hasn't read?",
    'publish must not wait for any member. Give up on a client with more than maxBufferBytes unsent (4002). It can reconnect later.',
    "A slow reader might send nothing, so `afterFrame` isn't enough. Look at its buffer whenever you send to it, and take it out of its rooms without waiting for `onClose`.",
  ],
  chapter: 'real-time/09-pub-sub.md#fan-out',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    // The server has to notice without a ping. In real time, the client needs its pings to outlast the check.
    const slow = await ChatClient.connect(context, 'chat1', 'sam', {
      silent: context.virtual !== undefined,
    });
    const listeners = await Promise.all(LISTENERS.map((name) => ChatClient.connect(context, 'chat1', name)));
    for (const client of [alice, slow, ...listeners]) await client.join(room);
    const stopsReading = slow.socket.pauseReading();
    const maxBytes = context.virtual ? MAX_VIRTUAL_BYTES : MAX_BYTES;
    const content = 'z'.repeat(MESSAGE_BYTES);
    let sent = 0;
    let slowest = 0;
    while (!alice.view(room).statusesOf('sam').includes('offline')) {
      context.expect(sent * MESSAGE_BYTES < maxBytes, () => ({
        expected: `the server gives up on a client that doesn't read when more than MAX_BUFFER_BYTES (${LIMIT_BYTES}) are waiting for it`,
        seen: `${maxBytes / 1e6} MB were sent to the room, and sam is still in it`,
        impact: `sam stops reading, and ${maxBytes / 1e6} MB later, the server still hasn't dropped him`,
        shownBy: [stopsReading, lookAt('alice', `still sees sam online, ${maxBytes / 1e6} MB later`)],
      }));
      const began = performance.now();
      await withHints(OTHERS_GO_ON, () => alice.say(room, content));
      sent += 1;
      await withHints(OTHERS_GO_ON, () =>
        Promise.all(listeners.map((listener) => listener.upTo(room, sent))),
      );
      slowest = Math.max(slowest, performance.now() - began);
    }
    await context.eventually(
      "the slow reader's connection is closed",
      () => {
        slow.socket.resumeReading();
        return slow.socket.ended;
      },
      { seen: () => 'it reads again, and the connection is still open' },
    );
    const { code } = slow.socket.ended!;
    context.expect(code === 4002 || code === 1006, {
      expected: "a slow reader's connection is closed with 4002, or cut off if it doesn't read even that",
      seen: `it was closed with ${code}`,
    });
    const back = await ChatClient.enter(context, 'chat1', 'sam', room, { name: 'sam/2' });
    const { sequenceNumber } = await alice.say(room, 'better now?');
    await back.upTo(room, sequenceNumber);
    const megabytes = ((sent * MESSAGE_BYTES) / 1e6).toFixed(1);
    context.fact(
      `the slow reader was dropped (${code}) after ${megabytes} MB; for the others, no message took longer than ${Math.round(slowest)} ms`,
    );
  },
};
