import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { BEAT_MS, ChatClient } from '../../chat/client.ts';
import { shortPresenceTimeout } from '../settings.ts';

const TIMEOUT_MS = Number(shortPresenceTimeout.PRESENCE_TIMEOUT_MS);
/** On a busy machine, a server may give up on a healthy client, but not three times in a row. */
const TRIES = 3;
/** The clocks at both ends count whole milliseconds. */
const GRAIN_MS = 4;

const IN_NO_ROOM: Hints = [
  'This client has never joined a room or sent a ping. How does the server know about it, and since when has it been silent?',
  'Go through all connections, not only the members of rooms. The silence begins when a client connects.',
];

export const check: Check = {
  id: 'silent-client',
  property:
    'A client that sends heartbeats stays online, and a silent one is offline and closed with 4001 after the timeout',
  hints: [
    "There's no error and no goodbye. How can you tell a dead connection from one that has nothing to say?",
    'onPing must note when the server last heard from the connection. sweep gives up on those that were silent for longer than the timeout.',
    'Note the time in `onConnect` and in `onPing`. The timer goes through all sockets, and calls `socket.close` for those that have been silent for too long.',
  ],
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  services: ['chat1'],
  settings: shortPresenceTimeout,
  async run(context: CheckContext) {
    const room = context.unique('den');
    await idleStays(context, room);
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room, { mayBeMissed: true });
    const bob = await ChatClient.enter(context, 'chat1', 'bob', room, { silent: true });
    const loner = await ChatClient.connect(context, 'chat1', 'lou', { silent: true });
    const pingedAt = Date.now();
    const pong = await bob.ping();
    const offline = await alice.sees('bob', room, 'offline', `he was silent for ${TIMEOUT_MS} ms`);
    const shownBy = [pong, alice.frameWith(offline)] as const;
    const silentMs = Date.now() - pingedAt;
    context.expect(silentMs >= TIMEOUT_MS - GRAIN_MS, {
      expected: `bob stays online until he has been silent for ${TIMEOUT_MS} ms`,
      seen: `alice was told that he is offline ${silentMs} ms after his last ping`,
      impact: `bob is shown as offline only ${silentMs} ms after his last ping`,
      shownBy,
      about: { nodes: ['alice'], fields: { userId: 'bob' } },
    });
    const { aheadMs, toleranceMs } = context.proxy.clock;
    const lastSeen = offline.lastSeen - aheadMs;
    const marginMs = GRAIN_MS + toleranceMs;
    context.expect(lastSeen >= pingedAt - marginMs && lastSeen <= pong.at + marginMs, {
      expected: "lastSeen is the time of bob's last ping",
      seen: Number.isFinite(offline.lastSeen)
        ? `it's ${Math.round(Math.abs(lastSeen - pingedAt))} ms ${lastSeen < pingedAt ? 'before' : 'after'} that`
        : `it's ${offline.lastSeen}`,
      shownBy,
      hints: [
        'The server noticed the silence late. When was bob really there for the last time?',
        "Look at where lastSeen is set when a user goes offline. It's the time of the last ping, not the current time.",
      ],
    });
    await bob.expectClosed(
      4001,
      `the silent connection of ${bob.who}, which was in ${room}, is closed with 4001`,
    );
    await withHints(IN_NO_ROOM, () =>
      loner.expectClosed(
        4001,
        `the silent connection of ${loner.who}, which was in no room, is closed with 4001`,
      ),
    );
    await goesOfflineInBusyRoom(context);
    context.fact(`bob was offline ${silentMs} ms after his last ping; the timeout is ${TIMEOUT_MS} ms`);
  },
};

/** Sending to a client succeeds long after it's gone, so that's no sign of life. */
async function goesOfflineInBusyRoom(context: CheckContext): Promise<void> {
  const room = context.unique('hall');
  const erin = await ChatClient.enter(context, 'chat1', 'erin', room, { mayBeMissed: true });
  await ChatClient.enter(context, 'chat1', 'dave', room, { silent: true });
  const talking = setInterval(() => erin.post(room, 'anyone?'), TIMEOUT_MS / 2);
  try {
    await erin.sees('dave', room, 'offline', `he sent nothing for ${TIMEOUT_MS} ms, while she kept writing`);
  } finally {
    clearInterval(talking);
  }
}

/** A client that only sends pings must stay connected for several timeouts. */
async function idleStays(context: CheckContext, room: string): Promise<void> {
  for (let n = 1; ; n++) {
    const carol = await ChatClient.enter(context, 'chat1', 'carol', room);
    await context.elapse(1.5 * TIMEOUT_MS);
    if (!carol.socket.ended) return void carol.socket.close();
    if (n === TRIES)
      carol.expectOpen(`carol, who pings every ${BEAT_MS} ms, stays connected for longer than the timeout`);
  }
}
