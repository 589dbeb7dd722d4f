import * as fc from 'fast-check';
import { runs } from '../../../src/systems/chat/frames.ts';
import type { FunctionDescription, Rules } from '../../../src/verify/functions/function-check.ts';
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
} from '../../../src/verify/functions/scenario.ts';
import { CAST, type Cast, connections, crowdOf, receiverOf } from '../../chat/connections.ts';
import { int, LONGEST_WAIT_MS, mostly } from '../../shared/inputs.ts';
import { message } from './messages.ts';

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

const rules: Rules = {
  // The client's next frame waits until `catchUp` has ended.
  'ends only after the history is sent': ({ calls }, scenario) => {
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
      hint: '#ends-early',
    };
  },
};

/** What connections say about themselves in the end. */
function stateOf(name: string, outcome: CallResults, { calls }: Scenario): Record<string, unknown> {
  const byConnection = calls.flatMap((call, index) => {
    const { returned } = outcome.calls[index]!;
    return call.name === name
      ? [[call.of, name === 'silentMs' ? Math.round(returned) : returned] as const]
      : [];
  });
  return Object.fromEntries(byConnection);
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

/** A client has to be registered before its history is read. Otherwise, it misses what arrives in between. */
const rank = (what: string) =>
  ['register', 'readHistory', 'sendHistory'].findIndex((name) => what.startsWith(name)) + 1 || 4;

export const catchUp: FunctionDescription = {
  id: 'catchUp',
  exercise: 'catch-up',
  file: 'chat/catch-up',
  promise: '`catchUp` sends the history first, and loses nothing that arrives meanwhile',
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
  rules,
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
};
