import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  data,
  fake,
  given,
  resultsOf,
  type Scenario,
  systemError,
} from '../../src/verify/functions/scenario.ts';
import { CAST, type Cast, connections, crowdOf, receiverOf } from '../chat/connections.ts';
import { runs } from '../chat/label.ts';
import { functions as rooms } from '../session-06/functions.ts';
import { int, LONGEST_WAIT_MS, MONTH_MS, marked, mostly, similarNames } from '../shared/inputs.ts';

const NOW = 1_700_000_000_000;
const IN_A_CENTURY = 5_000_000_000_000;

/** How long a write takes, in ms. It isn't a whole number, so that nothing else happens at the same moment. */
const DISK_MS = 10.3;

const disk = fc.constantFrom<'fast' | 'slow' | 'full'>('fast', 'fast', 'slow', 'full');

/** A user can say the same thing twice, and messages keep their spaces. */
const CONTENTS = ['Ha', 'Ha', ' \tZoe\u0308  & co.\n', ' '];

/** Users, rooms, and the ids that clients give their messages. */
const castOf = (users: readonly string[], rooms: readonly string[], ids: readonly string[]) => ({
  users,
  rooms,
  ids,
});

/** Each client counts its own messages, so two of them can use the same id. */
const casts = fc.oneof(
  { withCrossShrink: true },
  fc.constant(castOf(['alice', 'bob'], ['r1', 'r2'], ['m1', 'm2', 'm3'])),
  fc.constantFrom(...similarNames.map((names) => castOf(names, names, names))),
);

/**
 * A room's message. Some have an earlier time than the one before, or one that's far in the future, because servers
 * have different clocks. Some are long, so that a thousand of them are more than a client's buffer holds.
 */
const message = (sequenceNumber: number, roomId = 'r1') => ({
  id: `id${sequenceNumber}`,
  roomId,
  userId: 'alice',
  content: 'ha'.repeat(sequenceNumber % 8 === 3 ? 5_000 : 1),
  timestamp: [NOW + 1_000, NOW, IN_A_CENTURY][sequenceNumber % 3]!,
  sequenceNumber,
});

/** A draft, with the numbers of its user, room, and id in the cast. It comes some time after the one before. */
const draft = fc.record({
  user: int(0, 1),
  room: fc.constantFrom<number>(0, 0, 1),
  id: int(0, 2),
  gap: fc.constantFrom(0, 0, 0, 3, 8, 8, 25, 61_000, MONTH_MS),
  /** How far somebody has set the clock back, ms. */
  setBack: fc.constantFrom(0, 0, 0, 3_600_000),
});

/** @param earlier the id of a message that alice sent before the server was restarted, as a number in the cast */
function sequencing(
  { users, rooms, ids }: ReturnType<typeof castOf>,
  write: Answer,
  drafts: readonly (typeof draft extends fc.Arbitrary<infer T> ? T : never)[],
  earlier?: number,
): Scenario {
  let at = 1;
  const calls = drafts.map(({ user, room, id, gap, setBack }): Call => {
    at += gap;
    const content = CONTENTS[id % CONTENTS.length];
    const draft = { roomId: rooms[room], userId: users[user], content, clientMessageId: ids[id] };
    return {
      of: 'chat/sequence',
      name: 'sequence',
      args: [given(`room${room + 1}`), draft, NOW + at - setBack],
      at,
    };
  });
  const record = earlier !== undefined && {
    message: {
      ...message(1, rooms[0]),
      userId: users[0],
      content: CONTENTS[earlier % CONTENTS.length],
      timestamp: NOW,
    },
    clientMessageId: ids[earlier],
  };
  const restart: Call = { of: 'room1', name: 'remember', args: [record] };
  const room = create('chat/numbered-room#NumberedRoom', given('journal'));
  return {
    given: { journal: { append: fake('append'), sync: fake('sync', write) }, room1: room, room2: room },
    calls: record ? [restart, ...calls] : calls,
  };
}

/** Alice sends many messages. Then come users and ids that look the same once they're joined by a mark. */
const manyMessages = ((): Scenario => {
  const names = [...new Set(marked.flat())];
  const own = Array.from({ length: 1_100 }, (_, n) => `m${n}`);
  const drafts = [
    ...own.map((_, id) => [0, id]),
    ...marked.map(([user, id]) => [1 + names.indexOf(user), own.length + names.indexOf(id)]),
    // In the end, Alice repeats her first one.
    [0, 0],
  ] as [user: number, id: number][];
  return sequencing(
    castOf(['alice', ...names], ['r1'], [...own, ...names]),
    { after: 1.3 },
    drafts.map(([user, id]) => ({ user, id, room: 0, gap: 0, setBack: 0 })),
  );
})();

/** How each write ends in a scenario. */
const writeOf = ({ given }: Scenario): Answer => (given!.journal as any).sync.answers[0];

/** Ids are random, so this compares only which results are the same message. */
function viewOfSequence(outcome: CallResults, scenario: Scenario): { calls?: any[]; appended?: number } {
  // judgeDisk says enough about a full disk.
  if (writeOf(scenario).throws) return {};
  const ids = new Set(outcome.calls.map(({ returned }) => returned?.id));
  const names = new Map([...ids].map((id, index) => [id, `id${index + 1}`]));
  const calls = resultsOf(outcome).map((result: any) => {
    const { returned } = result;
    return returned ? { returned: { ...returned, id: names.get(returned.id) } } : result;
  });
  return { calls, appended: outcome.fakes.filter(({ name }) => name === 'append').length };
}

const notOnDisk: Hints = [
  'The client hears that its message was accepted, and then the server loses power. Is the message still there?',
  'Await sync before you return, for new messages and for known ones. If it throws, pass the error on unchanged.',
];

/** A message is on disk once it has been appended and a later sync has ended. */
function judgeDisk({ calls, fakes }: CallResults, scenario: Scenario): Violation | undefined {
  const { after, throws } = writeOf(scenario);
  if (throws) {
    const told = calls.find(({ threw }) => threw?.error === 'FrameError' && threw.code !== 'internal');
    if (told)
      return {
        expected: 'if the disk is full, sequence should throw an error that clients see as "internal"',
        seen: `yours throws "${told.threw!.code}"`,
        hints: notOnDisk,
      };
    if (calls.every(({ threw }) => threw)) return undefined;
    const seen = calls.some(({ at }) => at === undefined) ? 'yours waits forever' : 'yours returns';
    return { expected: 'sequence should throw if the disk is full', seen, hints: notOnDisk };
  }
  /** When each message was on disk. Those that aren't here were there before the restart. */
  const written = new Map<string, number>();
  let unwritten: string[] = [];
  for (const { name, at, args } of fakes) {
    if (name === 'append') unwritten.push(args[0].message.id);
    if (name !== 'sync') continue;
    for (const id of unwritten) written.set(id, at + Number(after));
    unwritten = [];
  }
  for (const id of unwritten) written.set(id, Number.POSITIVE_INFINITY);
  const isEarly = calls.some(({ returned, at }) => returned && (written.get(returned.id) ?? 0) > at! + 0.1);
  if (!isEarly) return undefined;
  return {
    expected: `sequence should return once the message is on disk, which takes ${Math.round(Number(after))} ms`,
    seen: 'yours returns earlier',
    hints: notOnDisk,
  };
}

/** A client joins a room. The other server or the client may be so slow that it takes many seconds. */
const joining = fc.record({
  /** How many messages were sent since the client's last join. */
  more: int(0, 11),
  /** How many messages the client has missed. */
  missed: fc.constantFrom<number>(0, 0, 1, 5),
  /** How long it takes to read the history, and then to send it. */
  took: mostly(
    fc.tuple(int(1, 9), int(1, 9)),
    fc.constantFrom<[number, number]>([5, LONGEST_WAIT_MS], [LONGEST_WAIT_MS, 5]),
  ),
  isRead: fc.constantFrom(false, true, true, true),
  /** If the read fails: whether the room is unavailable, rather than the server itself at fault. */
  isUnavailable: fc.boolean(),
  live: fc.array(fc.tuple(int(-2, 2), int(0, 20)), { maxLength: 4 }),
});

type Joining = typeof joining extends fc.Arbitrary<infer T> ? T : never;

interface Joiner {
  window: string;
  roomId: string;
  /** Whether it's already in the room. It can join again, to find out whether it has missed anything. */
  isMember: boolean;
  /** The number of the room's last message before the first join. */
  last: number;
  joins: readonly Joining[];
}

/** A client joins a room once or several times, while others send messages there. */
function callsOfJoiner({ window, roomId, isMember, last, joins }: Joiner): Call[] {
  let begin = 0;
  return joins.flatMap((joining) => {
    last += joining.more;
    const enter: Call = { of: 'rooms', name: 'join', args: [given(window), roomId], at: begin };
    const calls = callsOfJoin({ ...joining, window, roomId, isMember, last }, begin);
    // A client's frames are handled in order, so its next join has to wait.
    begin += joining.took[0] + (joining.isRead ? joining.took[1] : 0) + 20;
    const wasMember = isMember;
    isMember ||= joining.isRead;
    return wasMember ? [enter, ...calls] : calls;
  });
}

function callsOfJoin(joining: Joining & Omit<Joiner, 'joins'>, begin: number): Call[] {
  const { window, roomId, isMember, last, missed, took, isRead, isUnavailable, live } = joining;
  const [readMs, sendMs] = took;
  const first = Math.max(1, last - missed + 1);
  const messages = Array.from({ length: last - first + 1 }, (_, n) => message(first + n, roomId));
  const history: Answer = {
    returns: data('chat/room-log#Excerpt', { messages, sequenceNumber: last }),
    after: readMs,
  };
  const failure: Answer = {
    throws: isUnavailable ? create('chat/frames#FrameError', 'room_unavailable', 'no') : systemError('EIO'),
    after: readMs,
  };
  const member = [given(window), roomId];
  const args = [
    ...member,
    fake(isMember ? 'registerAgain' : 'register', { does: { of: 'rooms', name: 'join', args: member } }),
    isRead ? fake('readHistory', history) : fake('failingReadHistory', failure),
    fake('sendHistory', { after: sendMs }),
  ];
  // What the caller does after an error.
  const leave: Call = { of: 'rooms', name: 'leave', args: member, at: begin + readMs + 0.1 };
  const arriving = live.map(([ahead, after]): Call => {
    const sequenceNumber = Math.max(1, last + ahead);
    const broadcast = { text: `message ${sequenceNumber}`, message: message(sequenceNumber, roomId) };
    // Everything else happens at whole milliseconds.
    return { of: window, name: 'sendLive', args: [broadcast], at: begin + after + 0.5 };
  });
  return [
    { of: 'chat/catch-up', name: 'catchUp', args, at: begin },
    ...(isMember || isRead ? [] : [leave]),
    ...arriving,
  ];
}

/** By this time, everybody has joined, ms. */
const AFTER_ALL_MS = 200_000;

/** Clients join at the same time, and one of them may be slow. Joining isn't a sign of life. */
function joiningAtOnce(cast: Cast, joiners: readonly Joiner[]): Scenario {
  const looks = joiners.flatMap(({ window }): Call[] =>
    ['roomIds', 'silentMs'].map((name) => ({ of: window, name, args: [], at: AFTER_ALL_MS })),
  );
  return {
    given: { ...connections(cast), rooms: create('chat/rooms#Rooms') },
    calls: [...joiners.flatMap(callsOfJoiner).sort((a, b) => a.at! - b.at!), ...looks],
  };
}

/** Many clients join and don't read. Then one comes back after a long time, and has missed a lot. */
function joiningAfterMany(): Scenario {
  const crowd = crowdOf(120);
  const [last, ...silent] = Object.keys(crowd.windows).toReversed();
  const join: Joining = {
    more: 0,
    missed: 0,
    took: [1, LONGEST_WAIT_MS],
    isRead: true,
    isUnavailable: false,
    live: [],
  };
  const joiner = { roomId: 'r1', isMember: false, last: 1_500 };
  return joiningAtOnce(crowd, [
    ...silent.map((window) => ({ ...joiner, window, joins: [join] })),
    { ...joiner, window: last!, joins: [{ ...join, missed: 1_500, took: [1, 5] }] },
  ]);
}

/** The client's next frame waits until `catchUp` has ended, so it must not end too early. */
function judgeEnd({ calls }: CallResults, scenario: Scenario): Violation | undefined {
  const isEarly = scenario.calls.some(({ name, args, at }, index) => {
    if (name !== 'catchUp') return false;
    const [read, send] = args.slice(3).map((each: any): Answer => each.answers[0]);
    const longestMs = Number(read!.after) + (read!.throws ? 0 : Number(send!.after));
    return calls[index]!.at! < at! + longestMs - 0.1;
  });
  if (!isEarly) return undefined;
  return {
    expected: 'catchUp should return once the history has been sent',
    seen: 'yours returns earlier',
    hints: [
      "The client's next frame is handled as soon as you return. What would still be going on?",
      'Await readHistory, and then sendHistory, however long they take.',
    ],
  };
}

/** What connections say about themselves in the end. */
function stateOf(name: string, outcome: CallResults, { calls }: Scenario): Record<string, unknown> {
  const said = calls.flatMap((call, index) => {
    const { returned } = outcome.calls[index]!;
    return call.name === name
      ? [[call.of, name === 'silentMs' ? Math.round(returned) : returned] as const]
      : [];
  });
  return Object.fromEntries(said);
}

/** What happened to a client, in a few words. */
function describe(name: string, args: any[]): string {
  if (receiverOf(name)) return `${name}: ${args[0]}`;
  if (!name.startsWith('sendHistory')) return name;
  const { messages, sequenceNumber } = args[0];
  const length = messages.reduce((sum: number, { content }: any) => sum + content.length, 0);
  const numbers = runs(messages.map((each: any) => each.sequenceNumber));
  return `${name} ${numbers} (${length} characters), the last is ${sequenceNumber}`;
}

/** While a client catches up, broadcasts to it are held back, but not its `pong`. */
const duringCatchUp = (ping: Scenario): Scenario => ({
  ...ping,
  calls: [...ping.calls, { of: 'bob1', name: 'hold', args: [], at: 0 }].sort((a, b) => a.at! - b.at!),
});

/** The numbers of arriving messages, relative to the last one that was already released. */
const arrivals = fc.array(int(0, 7), { minLength: 1, maxLength: 14 });

/** Messages arrive at a room that already has some. After a few of them, nothing happens for a while. */
function arriving(last: number, numbers: readonly number[], pauseAfter = 0, pauseMs = 0): Scenario {
  const calls = numbers.map((number, index): Call => {
    const args = [message(Math.max(1, last + number))];
    return { of: 'buffer', name: 'accept', args, ...(index === pauseAfter && { at: pauseMs }) };
  });
  return {
    given: { buffer: create('chat/ordering-buffer#OrderingBuffer', last) },
    calls: [...calls, { of: 'buffer', name: 'hasGap', args: [] }],
  };
}

/** A long history whose first message arrives last. A function that calls itself for each message runs out of stack. */
const backwards = Array.from({ length: 1_100 }, (_, index) => 1_100 - index);

/** A client has to be registered before its history is read. Otherwise, it misses what arrives in between. */
const rank = (what: string) =>
  ['register', 'readHistory', 'sendHistory'].findIndex((name) => what.startsWith(name)) + 1 || 4;

export const functions: FunctionCheck[] = [
  {
    id: 'sequence',
    exercise: 'sequence',
    file: 'chat/sequence',
    promise: '`sequence` gives each message one number, and returns when it is on disk',
    hints: [
      'A client got no response, so it sends its message again. How do you tell that from a new message?',
      'room.find looks for the user and the clientMessageId, even after a restart. Call it first, and append a new message without an await in between.',
    ],
    chapter: 'real-time/10-chat-system.md#on-disk',
    scenarios: fc
      .tuple(disk, casts, fc.constantFrom(undefined, 0, 1), fc.array(draft, { minLength: 1, maxLength: 8 }))
      .map(([disk, cast, earlier, drafts]) => {
        // Even if they're written one at a time, all messages must be on disk in the end.
        const slowMs = Math.floor(LONGEST_WAIT_MS / drafts.length) + DISK_MS;
        const after = disk === 'slow' ? slowMs : DISK_MS;
        const answer: Answer = disk === 'full' ? { after, throws: systemError('ENOSPC') } : { after };
        // Before the restart, the disk wasn't full yet, so it would be fine to return that message.
        const known = disk === 'full' ? undefined : earlier;
        return sequencing(cast, answer, drafts, known);
      }),
    largest: manyMessages,
    violation: judgeDisk,
    view: viewOfSequence,
    hintsFor: (_seen, _expected, _scenario, path) => {
      if (path.at(-1) !== 'sequenceNumber') return undefined;
      return [
        'What is the number of the last message in this room? And what if two new ones arrive at the same moment?',
        'The next number is one more than lastNumber. Append the message before you await anything, because that changes lastNumber.',
      ];
    },
  },
  {
    id: 'catchUp',
    exercise: 'catch-up',
    file: 'chat/catch-up',
    promise: '`catchUp` sends the history first, and loses nothing that arrives meanwhile',
    hints: [
      'A message arrives while the history is being read. How does the client get it exactly once, and when?',
      'Hold and register before you read. In the end, always release, with the number of the last message in the history, or 0 if it could not be read.',
    ],
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    scenarios: fc
      .tuple(
        fc.constantFrom(0, 0, 255, 2 ** 31),
        fc.boolean(),
        fc.array(joining, { minLength: 1, maxLength: 2 }),
        // Someone else, or Bob himself in another window.
        fc.constantFrom('carol1', 'bob2'),
        fc.array(joining, { maxLength: 1 }),
      )
      .map(([last, isMember, joins, window, others]) =>
        joiningAtOnce(CAST, [
          { window: 'bob1', roomId: 'r1', isMember, last, joins },
          { window, roomId: 'R1', isMember: false, last: 3, joins: others },
        ]),
      ),
    largest: joiningAfterMany(),
    violation: judgeEnd,
    view: (outcome, scenario) => ({
      calls: resultsOf(outcome).map((result: any, index) => {
        if (!['catchUp', 'sendLive'].includes(scenario.calls[index]!.name)) return {};
        // Each language has errors of its own, and the learner can turn them into a FrameError.
        const isOwn = result.threw && result.threw.code !== 'room_unavailable';
        return isOwn ? { threw: true } : result;
      }),
      roomIds: stateOf('roomIds', outcome, scenario),
      silentMs: stateOf('silentMs', outcome, scenario),
      // Things that happen at the same moment can be in any order. They're sorted, so that outcomes can be
      // compared.
      happened: outcome.fakes
        // A member doesn't have to be registered again.
        .filter(({ name }) => name !== 'bufferedBytes' && name !== 'registerAgain')
        .map(({ name, at, args }) => ({ at: Math.round(at), what: describe(name, args) }))
        .sort((a, b) => a.at - b.at || rank(a.what) - rank(b.what) || (a.what < b.what ? -1 : 1))
        .map(({ at, what }) => `${at} ms: ${what}`),
    }),
  },
  {
    id: 'accept',
    exercise: 'ordering-buffer',
    file: 'chat/ordering-buffer',
    promise: '`accept` releases messages in order, each one once',
    hints: [
      'Messages 3, 4, and 5 are here, and then 2 arrives. Which ones are due?',
      'Keep what is too early, however much that is, and drop what was already released. After each message, release as many as follow without a gap.',
    ],
    chapter: 'real-time/10-chat-system.md#ordering-buffer',
    scenarios: fc
      .tuple(
        fc.constantFrom(0, 7, 97, 254, 2 ** 31 - 3),
        arrivals,
        int(1, 9),
        fc.constantFrom(0, 0, 7_000, MONTH_MS),
      )
      .map(([last, numbers, pauseAfter, pauseMs]) => arriving(last, numbers, pauseAfter, pauseMs)),
    largest: arriving(0, backwards),
    view: (outcome) => ({
      calls: resultsOf(outcome).map((result: any) => {
        if (!Array.isArray(result.returned)) return result;
        return { returned: result.returned.map((each: any) => each.sequenceNumber) };
      }),
      timestamps: outcome.calls.flatMap(({ returned }) =>
        Array.isArray(returned) ? returned.map((each) => each.timestamp) : [],
      ),
    }),
  },
  ...rooms.map((check) =>
    check.id === 'onPing' ? { ...check, scenarios: check.scenarios.map(duringCatchUp) } : check,
  ),
];
