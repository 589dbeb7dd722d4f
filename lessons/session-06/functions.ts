import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  fake,
  given,
  type Scenario,
} from '../../src/verify/functions/scenario.ts';
import {
  afterSilence,
  CAST,
  type Cast,
  callsOf,
  casts,
  comparableResults,
  connections,
  crowdOf,
  looks,
  NAMES,
  receiverOf,
  SENT_TO,
} from '../chat/connections.ts';
import { int, marked } from '../shared/inputs.ts';

/** A window joins a room or leaves it, or its connection ends. The window and the room are numbers in a cast. */
type Move = readonly [name: 'join' | 'leave' | 'onClose', window: number, room: number];

/** Some windows join rooms and leave them again, in any order. */
const moves = (...names: Move[0][]): fc.Arbitrary<Move[]> =>
  fc.array(fc.tuple(fc.constantFrom(...names), int(0, NAMES.length - 1), fc.constantFrom(0, 0, 0, 1, 2)), {
    minLength: 1,
    maxLength: 10,
  });

/** The moves, and what's true after them. */
function scenarioOf(cast: Cast, moves: readonly Move[]): Scenario {
  const windows = Object.keys(cast.windows);
  const calls = moves.map(([name, window, room]): Call => {
    const connection = given(windows[window]!);
    if (name !== 'onClose') return { of: 'rooms', name, args: [connection, cast.rooms[room]] };
    return { of: 'chat/on-close', name, args: [connection, given('rooms'), fake('announce')] };
  });
  return {
    given: { ...connections(cast), rooms: create('chat/rooms#Rooms') },
    calls: [...calls, ...looks(cast)],
  };
}

/** Leaves out what can't happen: leaving a room without being in it, and anything after the connection has ended. */
function possible(moves: readonly Move[]): Move[] {
  const ended = new Set<number>();
  const joined = new Set<string>();
  return moves.filter(([name, window, room]) => {
    const place = `${window} ${room}`;
    if (ended.has(window) || (name === 'leave' && !joined.has(place))) return false;
    if (name === 'join') joined.add(place);
    if (name === 'leave') joined.delete(place);
    if (name === 'onClose') ended.add(window);
    return true;
  });
}

/** More members than code that limits them would expect. */
const CROWD = crowdOf(1_100);

/** A crowd in one room, and then users and rooms that look the same once they're joined by a mark. */
const manyJoins = ((): Scenario => {
  const windows = marked.map(([user], n): [string, string] => [`window${n + 1}`, user]);
  const rooms = [...new Set(marked.map(([, room]) => room))];
  const crowd = Object.keys(CROWD.windows);
  return scenarioOf(
    { windows: { ...CROWD.windows, ...Object.fromEntries(windows) }, rooms: ['r1', ...rooms] },
    [
      ...crowd.map((_, window): Move => ['join', window, 0]),
      ...marked.map(([, room], n): Move => ['join', crowd.length + n, 1 + rooms.indexOf(room)]),
    ],
  );
})();

const LIMIT = 100;

/** For each window, the same amount is always waiting. */
const always = (waiting: readonly number[]): Answer[][] => waiting.map((returns) => [{ returns }]);

/** One value for each window. */
const forEach = <T>(value: fc.Arbitrary<T>) =>
  fc.array(value, { minLength: NAMES.length, maxLength: NAMES.length });

/** Nothing, almost as much as the limit, exactly that, and more. */
const amounts = forEach(fc.oneof(int(LIMIT - 2, LIMIT + 2), fc.constant(0)));

/** Something is sent to a room. By then, some time has passed, and other amounts are waiting for its members. */
const round = fc.record({
  isMessage: fc.boolean(),
  /** Who it's about. */
  userId: fc.constantFrom('dora', 'alice'),
  passed: fc.constantFrom(1, 1, 40, 7_000, 55_000),
  waiting: amounts,
});

type Round = typeof round extends fc.Arbitrary<infer T> ? T : never;

/** News from a room: somebody has said something, or has come. */
function newsOf(isMessage: boolean, userId: string, sequenceNumber: number) {
  const [roomId, timestamp] = ['r1', 1_700_000_000_000];
  const message = { id: `id${sequenceNumber}`, roomId, userId, content: 'hi', timestamp, sequenceNumber };
  const presence = { userId, roomId, status: 'online', lastSeen: timestamp + sequenceNumber };
  if (isMessage) return { text: JSON.stringify({ type: 'message', message }), message };
  return { text: JSON.stringify({ type: 'presence', ...presence }), message: undefined };
}

function publishing(rounds: readonly Round[]): Scenario {
  let at = 0;
  const times = rounds.map(({ passed }) => (at += passed));
  const waiting = NAMES.map((_, window) =>
    rounds.map((round, n): Answer => ({ returns: round.waiting[window], until: times[n + 1] ?? 1e9 })),
  );
  // Members that were given up are gone.
  const isIn = (window: number, n: number) =>
    rounds.slice(0, n).every(({ waiting }) => waiting[window]! <= LIMIT);
  const calls = rounds.map(({ isMessage, userId }, n): Call => {
    const members = NAMES.filter((_, window) => isIn(window, n)).map(given);
    const args = [members, newsOf(isMessage, userId, n + 1), LIMIT, fake('giveUp')];
    return { of: 'chat/publish', name: 'publish', args, at: times[n]! };
  });
  const looks = NAMES.map((of): Call => ({ of, name: 'silentMs', args: [] }));
  return { given: inTheRoom(connections(CAST, waiting)), calls: [...calls, ...looks] };
}

/** These clients have joined the room. */
const inTheRoom = (clients: Record<string, unknown>) =>
  Object.fromEntries(
    Object.entries(clients).map(([name, client]) => [
      name,
      { ...client!, set: { roomIds: new Set(['r1']) } },
    ]),
  );

/** What each member got. Slow members are left out, because it's fine if they get it first. */
function sentIn({ fakes }: CallResults, { given, calls }: Scenario): string[] {
  const published = calls.filter(({ name }) => name === 'publish');
  return published.flatMap(({ args: [, news] }, n) => {
    const { text, message } = news as ReturnType<typeof newsOf>;
    const isSlow = (client: string) =>
      (given![client] as any).args[1].bufferedBytes.answers[n]?.returns > LIMIT;
    return fakes
      .filter(({ name, args }) => {
        const client = receiverOf(name);
        return client !== undefined && args[0] === text && !isSlow(client);
      })
      .map(({ name }) => `${name}: the ${message ? 'message' : 'presence update'}`)
      .sort();
  });
}

/** Help with the first thing that's wrong after somebody has joined or left. If it's what `join` or `leave` returns, there's none. */
function hintsForLook(
  _seen: CallResults,
  _expected: CallResults,
  { calls }: Scenario,
  [, index]: readonly string[],
): Hints | undefined {
  const look = calls[Number(index)];
  if (look?.name === 'membersOf')
    return [
      'Which connections have joined exactly this room, and have not left it?',
      'Each room has a set of its own in #members, under its full name. Create that set only for the first member.',
    ];
  if (look?.name === 'silentMs')
    return [
      'When did the client last say that it is alive? Has joining or leaving a room changed that?',
      'silentMs counts from the last call of heard, or from the beginning of the connection. Rooms have no part in that.',
    ];
  if (look?.name !== 'roomIds') return undefined;
  if (look.of === 'rooms')
    return [
      'Which rooms have members now?',
      'When the last connection leaves a room, remove the room from #members, but no earlier.',
    ];
  return [
    'The room knows who its members are. Does the connection know which rooms it is in?',
    "Both sides have to remember it: the room's members in #members, and the connection's rooms in its roomIds. Change only this one room.",
  ];
}

const sweepAt = (at: number, windows: readonly string[], timeoutMs: number): Call => ({
  of: 'chat/heartbeat',
  name: 'sweep',
  args: [windows.map(given), timeoutMs, fake('giveUp')],
  at,
});

export const functions: FunctionCheck[] = [
  {
    id: 'join',
    exercise: 'join-leave',
    file: 'chat/rooms',
    promise: '`join` adds a connection, and says whether the user is new in the room',
    hints: [
      'Alice opens a second window. Is she new in the room?',
      'Look for another connection of the same user before you add this one. Joining twice changes nothing.',
    ],
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    scenarios: afterSilence(fc.tuple(casts, moves('join')).map(([cast, moves]) => scenarioOf(cast, moves))),
    largest: manyJoins,
    view: (outcome) => ({ calls: comparableResults(outcome) }),
    hintsFor: hintsForLook,
  },
  {
    id: 'leave',
    exercise: 'join-leave',
    file: 'chat/rooms',
    promise: '`leave` removes a connection, and says whether the user has left the room',
    hints: [
      'Bob closes one of his two windows. Is he gone? And does it matter which one he opened first?',
      'First remove the connection. Then check whether the same user has another one in the room.',
    ],
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    scenarios: afterSilence(
      fc
        .tuple(casts, moves('join', 'join', 'leave'))
        .map(([cast, moves]) => scenarioOf(cast, possible(moves))),
    ),
    view: (outcome) => ({ calls: comparableResults(outcome) }),
    hintsFor: hintsForLook,
  },
  {
    id: 'publish',
    exercise: 'publish',
    file: 'chat/publish',
    promise: '`publish` sends to everyone in the room, and gives up on those who read too slowly',
    hints: [
      'One member has not read anything for a minute. What should happen to it, and what do the others notice?',
      'Give up on a member with more than maxBufferBytes waiting. Exactly that much is still fine. Either way, carry on with the others.',
    ],
    chapter: 'real-time/08-websockets.md#the-slow-reader',
    scenarios: fc.array(round, { minLength: 1, maxLength: 3 }).map(publishing),
    largest: {
      given: inTheRoom(connections(CROWD)),
      calls: [true, false].map((isMessage) => ({
        of: 'chat/publish',
        name: 'publish',
        args: [Object.keys(CROWD.windows).map(given), newsOf(isMessage, 'dora', 1), LIMIT, fake('giveUp')],
      })),
    },
    view: (outcome, scenario) => ({
      calls: comparableResults(outcome),
      sent: sentIn(outcome, scenario),
      givenUp: callsOf(outcome, 'giveUp'),
    }),
    hintsFor: (seen, expected, scenario) => {
      if (isDeepStrictEqual(sentIn(seen, scenario), sentIn(expected, scenario))) return undefined;
      return [
        'Who should have gotten this, and who did? What is different about the others?',
        "Send to every connection that isn't too slow, including a user's second window. Carry on after you give up on one.",
      ];
    },
  },
  {
    id: 'onPing',
    exercise: 'heartbeat',
    file: 'chat/heartbeat',
    promise: '`onPing` notes a sign of life, and responds with one',
    hints: [
      'With a ping, the client says that it is alive. Who has to remember that, and what does the client wait for?',
      'Call heard, and send the frame {"type":"pong"}.',
    ],
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    scenarios: fc.tuple(fc.oneof(int(1, 90), fc.constant(90_000_000)), amounts).map(([at, waiting]) => ({
      given: connections(CAST, always(waiting)),
      calls: [
        { of: 'chat/heartbeat', name: 'onPing', args: [given('bob1')], at },
        { of: 'bob1', name: 'silentMs', args: [], at: at + 5 },
      ],
    })),
    view: (outcome) => ({
      silentMs: Math.round(outcome.calls.at(-1)!.returned),
      sent: outcome.fakes
        .filter(({ name }) => name !== 'bufferedBytes')
        .map(({ name, args }) => [name, JSON.parse(args[0])]),
    }),
  },
  {
    id: 'sweep',
    exercise: 'heartbeat',
    file: 'chat/heartbeat',
    promise: '`sweep` gives up on every connection that has been silent for too long',
    hints: [
      'A laptop was closed an hour ago, and no error ever came. How does the server find out?',
      'Compare silentMs with timeoutMs for each connection, and keep going after the first one that you give up on.',
    ],
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    scenarios: fc
      .tuple(forEach(fc.constantFrom(1, 30, 40, 60, 70)), fc.constantFrom(1, 200, 1_000_000), amounts)
      .map(([heardAt, scale, waiting]) => {
        const heard = NAMES.map((of, window): Call => {
          const at = heardAt[window]! * scale;
          if (window === 0) return { of, name: 'heard', args: [], at };
          return { of: 'chat/heartbeat', name: 'onPing', args: [given(of)], at };
        });
        // The ones that were given up are gone.
        const leftAt = (at: number) => NAMES.filter((_, window) => at - heardAt[window]! <= 50);
        return {
          given: connections(CAST, always(waiting)),
          calls: [
            ...heard.sort((a, b) => a.at! - b.at!),
            sweepAt(100 * scale, NAMES, 50 * scale),
            sweepAt(115 * scale, leftAt(100), 50 * scale),
            // The server was frozen for a long time. It can wait for one more round, to read what was sent meanwhile.
            sweepAt(900 * scale, leftAt(115), 50 * scale),
            sweepAt(915 * scale, leftAt(115), 50 * scale),
          ],
        };
      }),
    // The first hundred are fine. That says nothing about the others.
    largest: {
      given: connections(CROWD),
      calls: [
        ...Object.keys(CROWD.windows)
          .slice(0, 100)
          .map((of): Call => ({ of, name: 'heard', args: [], at: 80 })),
        sweepAt(100, Object.keys(CROWD.windows), 50),
      ],
    },
    view: (outcome, { calls }) => {
      // The last two rounds come right after each other.
      const lastAt = calls.at(-2)?.at ?? 0;
      const before = outcome.fakes.filter(({ at }) => at < lastAt);
      return {
        givenUp: callsOf({ ...outcome, fakes: before }, 'giveUp'),
        givenUpInTheEnd: [...new Set(callsOf(outcome, 'giveUp'))],
        sent: callsOf(outcome, SENT_TO),
      };
    },
    hintsFor: (seen, expected) => {
      if (callsOf(seen, SENT_TO).length <= callsOf(expected, SENT_TO).length) return undefined;
      return [
        'To a client, each pong means that its ping has arrived. Which ping is this one for?',
        'sweep only gives up on connections, and sends nothing. onPing sends the pongs.',
      ];
    },
  },
  {
    id: 'onClose',
    exercise: 'on-close',
    file: 'chat/on-close',
    promise: '`onClose` leaves every room, and announces it where the user is gone',
    hints: [
      'A window was closed. Which rooms was it in, and does the same user have another window in any of them?',
      'Call leave for each room in a copy of roomIds, because leave changes the original. Announce the user wherever it returns true.',
    ],
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    scenarios: afterSilence(
      fc
        .tuple(casts, moves('join', 'join', 'join', 'onClose'), int(0, NAMES.length - 1))
        .map(([cast, moves, last]) => scenarioOf(cast, possible([...moves, ['onClose', last, 0]]))),
    ),
    largest: scenarioOf({ ...CAST, rooms: Object.keys(CROWD.windows) }, [
      ...Object.keys(CROWD.windows).map((_, room): Move => ['join', 0, room]),
      ['onClose', 0, 0],
    ]),
    view: (outcome, { calls }) => ({
      calls: comparableResults(outcome).map((result, index) => (calls[index]!.name === 'join' ? {} : result)),
      announced: callsOf(outcome, 'announce'),
    }),
  },
];
