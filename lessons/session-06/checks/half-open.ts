import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { shortPresenceTimeout } from '../settings.ts';

const TIMEOUT_MS = Number(shortPresenceTimeout.PRESENCE_TIMEOUT_MS);

export const check: Check = {
  id: 'half-open',
  property:
    'A client that disappears without closing its connection goes offline, even if it never responds to the close',
  hints: [
    "You say goodbye to a client that isn't there anymore. How long do you wait for its goodbye?",
    "When you give up on a client, take it out of its rooms at once. Don't wait until the WebSocket says that it's closed.",
  ],
  chapter: 'real-time/08-websockets.md#when-a-line-dies',
  services: ['chat1'],
  settings: shortPresenceTimeout,
  worthKeeping:
    "The given server doesn't wait for a client's close frame; the check shows learners who change that what broke.",
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room, { mayBeMissed: true });
    const bob = await ChatClient.enter(context, 'chat1', 'bob', room, { silent: true });
    await alice.sees('bob', room, 'online', 'he joined');
    // The laptop is closed: it reads nothing, sends nothing, and doesn't tell the other side.
    bob.socket.pauseReading();
    const began = performance.now();
    await alice.sees('bob', room, 'offline', `the server has heard nothing from him for ${TIMEOUT_MS} ms`);
    const ms = Math.round(performance.now() - began);
    expectOnline(context, await presenceOf(context, 'chat1', room), ['alice'], `GET /rooms/${room}/presence`);
    const back = await ChatClient.enter(context, 'chat1', 'bob', room, {
      name: 'bob/2',
      mayBeMissed: true,
    });
    await alice.sees('bob', room, 'online', 'he has opened his laptop again');
    // When the old connection ends, the new one must stay in the room.
    bob.socket.resumeReading();
    await context.eventually("bob's old connection is gone", () => bob.socket.ended, { withinMs: 5_000 });
    await back.ping();
    await back.say(room, 'here I am');
    await alice.upTo(room, 1);
    const status = alice.view(room).statusesOf('bob').at(-1);
    context.expect(status === 'online', {
      expected: 'bob is online with his new connection, whatever happens to the old one',
      seen: `alice was told that he is ${status}`,
      about: { nodes: ['alice'], fields: { userId: 'bob' } },
      hints: [
        "bob's old connection ended only after he had come back. What does the server do at that moment?",
        "onClose also runs for a connection that is already out of its rooms. It must leave the user's new one alone.",
      ],
    });
    context.fact(`bob was offline ${ms} ms after he disappeared without a goodbye`);
  },
};
