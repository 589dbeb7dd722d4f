import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Excerpt } from '../../../solutions/chat/message.ts';
import type { Rooms } from '../../../solutions/chat/rooms.ts';
import { firstViolationAmong, type Rules, runs } from '../../../src/verify/authoring.ts';
import {
  connections,
  crowdOf,
  PARTICIPANTS,
  type Participants,
  sendOf,
  windowsOf,
} from '../../chat/connections.ts';
import { silenceOf, staysSilent } from '../../session-06/functions/clients.ts';
import type { CallOf, Fake } from '../../shared/functions.ts';
import {
  type Answer,
  type Call,
  type CaseResults,
  create,
  createdWith,
  data,
  type FunctionDescription,
  fake,
  given,
  plain,
  systemError,
  type TestCase,
} from '../../shared/functions.ts';
import { int, LONGEST_WAIT_MS, mostly, recordOf } from '../../shared/inputs.ts';
import { CHAT_RECORDS } from '../../shared/records.ts';
import type { Fakes, Window } from '../../shared/solution.ts';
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
  isRead: fc.constantFrom(true, true, true, false),
  /** If the read fails: whether the room is unavailable, rather than the server itself at fault. */
  isUnavailable: fc.boolean(),
  /** Messages that arrive meanwhile: how far each is ahead of the history, and when it arrives, ms. */
  live: fc.uniqueArray(fc.tuple(int(-2, 2), int(0, 20)), { maxLength: 4, selector: ([ahead]) => ahead }),
});

type Joining = typeof joining extends fc.Arbitrary<infer T> ? T : never;

interface Joiner {
  window: Window;
  roomId: string;
  /** Whether it's already in the room. It can join again, to find out whether it has missed anything. */
  isMember: boolean;
  /** The number of the room's last message before the first join. */
  last: number;
  joins: readonly Joining[];
}

/** A message that's sent to the room while a client joins. */
interface LiveMessage extends CallOf<Window, 'sendLive'> {
  at: number;
  text: string;
  sequenceNumber: number;
}

/** A call of `catchUp`, and what it's told. Times are in ms. */
interface CatchUp extends CallOf<'chat/catch-up', 'catchUp'> {
  window: Window;
  isMember: boolean;
  /** Whether an earlier join of this client has failed. */
  hasFailed: boolean;
  callbacks: { [Name in 'register' | 'readHistory' | 'sendHistory']: Fake<Name> };
  /** What `readHistory` returns or throws. */
  history: Excerpt | undefined;
  error: Error | undefined;
  begin: number;
  /** When the history has been read. */
  readAt: number;
  /** When it has been sent, too. */
  end: number;
  /** In order. */
  live: LiveMessage[];
}

interface Joins extends TestCase {
  joins: CatchUp[];
}

const isCatchUp = (call: Call): call is CatchUp => call.name === 'catchUp';

const BETWEEN_JOINS_MS = 20;

/** A client joins a room once or several times, while others send messages there. */
function callsOfJoiner({ window, roomId, isMember, last, joins }: Joiner): Call[] {
  let begin = 0;
  let hasFailed = false;
  return joins.flatMap((joining) => {
    last += joining.more;
    const description = `${window} is already in the room`;
    const enter: Call = { of: 'rooms', name: 'join', args: [given(window), roomId], at: begin, description };
    const calls = callsOfJoin({ ...joining, window, roomId, isMember, last, hasFailed }, begin);
    // A client's frames are handled in order, so its next join has to wait.
    begin += joining.took[0] + (joining.isRead ? joining.took[1] : 0) + BETWEEN_JOINS_MS;
    const wasMember = isMember;
    isMember ||= joining.isRead;
    hasFailed ||= !joining.isRead;
    return wasMember ? [enter, ...calls] : calls;
  });
}

function callsOfJoin(
  joining: Joining & Omit<Joiner, 'joins'> & { hasFailed: boolean },
  begin: number,
): Call[] {
  const { window, roomId, isMember, hasFailed, last, missed, took, isRead, isUnavailable, live } = joining;
  const [readMs, sendMs] = took;
  const first = Math.max(1, last - missed + 1);
  const messages = Array.from({ length: last - first + 1 }, (_, n) => message(first + n, roomId));
  const history: Answer<'readHistory'> = {
    returns: data('chat/message#Excerpt', { messages, sequenceNumber: last }),
    after: readMs,
  };
  const failure: Answer<'readHistory'> = {
    throws: isUnavailable ? create('chat/frames#FrameError', 'room_unavailable', 'no') : systemError('EIO'),
    after: readMs,
  };
  const member: Parameters<Rooms['join']> = [given(window), roomId];
  const callbacks = {
    register: fake('register', { does: { of: 'rooms', name: 'join', args: member } }),
    readHistory: fake('readHistory', isRead ? history : failure),
    sendHistory: fake('sendHistory', { after: sendMs }),
  };
  const leave: Call = {
    of: 'rooms',
    name: 'leave',
    args: member,
    at: begin + readMs + 0.1,
    description: 'the caller undoes the join',
  };
  const arriving = live
    .filter(([ahead]) => last + ahead > 0)
    .map(([ahead, after]): LiveMessage => {
      const sequenceNumber = last + ahead;
      const text = `message ${sequenceNumber}`;
      const description = `${text} arrives for ${window}`;
      const broadcast = data('chat/connection#Broadcast', {
        text,
        roomId,
        message: message(sequenceNumber, roomId),
      });
      // Everything else happens at whole milliseconds.
      const at = begin + after + 0.5;
      return { of: window, name: 'sendLive', args: [broadcast], at, description, text, sequenceNumber };
    })
    .sort((a, b) => a.at - b.at);
  const catchUp: CatchUp = {
    of: 'chat/catch-up',
    name: 'catchUp',
    args: [...member, callbacks.register, callbacks.readHistory, callbacks.sendHistory],
    at: begin,
    window,
    isMember,
    hasFailed,
    callbacks,
    history: isRead ? plain(history.returns) : undefined,
    error: isRead ? undefined : failure.throws,
    begin,
    readAt: begin + readMs,
    end: begin + readMs + (isRead ? sendMs : 0),
    live: arriving,
  };
  return [catchUp, ...(isMember || isRead ? [] : [leave]), ...arriving];
}

/** By this time, everybody has joined, ms. */
const AFTER_ALL_MS = 60_000;

/** Clients join at the same time, and one of them may be slow. Joining isn't a sign of life. */
function joiningAtOnce(participants: Participants, joiners: readonly Joiner[]): Joins {
  const looks = joiners.flatMap(({ window }): Call[] => [
    { of: window, name: 'roomIds', args: [], at: AFTER_ALL_MS, probe: true },
    silenceOf(window),
  ]);
  const calls = joiners.flatMap(callsOfJoiner).sort((a, b) => a.at! - b.at!);
  return {
    given: { ...connections(participants), rooms: create('chat/rooms#Rooms') },
    calls: [...calls, ...looks],
    joins: calls.filter(isCatchUp),
  };
}

/** Many clients join and don't read. Then one comes back after a long time, and has missed a lot. */
function joiningAfterMany(): Joins {
  const crowd = crowdOf(120);
  const [last, ...silent] = windowsOf(crowd).toReversed();
  const join: Joining = {
    more: 0,
    missed: 0,
    took: [1, 1_000],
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

/** A call of `catchUp`, and what it did. */
function withResults(join: CatchUp, yours: CaseResults) {
  const { window, begin, end, history, callbacks } = join;
  const callsOf = <Name extends keyof Fakes>({ name, serial }: Fake<Name>) =>
    yours.callsOf<Name>(name).filter((each) => each.serial === serial);
  const [registered] = callsOf(callbacks.register);
  const [read] = callsOf(callbacks.readHistory);
  const frames = yours.callsOf(sendOf(window)).filter(({ at }) => at > begin && at < end + BETWEEN_JOINS_MS);
  const live = join.live.map(({ text, sequenceNumber, at }) => ({
    text,
    isKnown: at < end && sequenceNumber <= (history?.sequenceNumber ?? 0),
    got: frames.find(({ args: [frame] }) => frame === text),
  }));
  const ended = yours.of(join);
  return { ...join, about: ended.index, ended, registered, read, sent: callsOf(callbacks.sendHistory), live };
}

const numbersIn = ({ messages }: Excerpt) => runs(messages.map((each) => each.sequenceNumber));

/** Things that happen at the same moment can be in any order, ms. */
const MOMENT_MS = 0.25;

const FOR_EACH_JOIN: Rules<[ReturnType<typeof withResults>]> = {
  'reads and sends at once': ({ about, window, begin, history, read, sent, readAt, ended }) => {
    const isRead = read && read.at < begin + MOMENT_MS;
    const call = isRead ? sent[0] : read;
    const dueAt = isRead ? readAt : begin;
    if (isRead && (!history || (call && call.at < dueAt + MOMENT_MS))) return undefined;
    // What goes on in the background has a rule of its own.
    if (isRead && call && ended.at! < call.at) return undefined;
    const empty = isRead && !call && history!.messages.length === 0 ? ', even with no messages' : '';
    return {
      expected: `catchUp should call its parameter ${isRead ? 'sendHistory' : 'readHistory'} for ${window} right away${empty}`,
      seen: call ? `waits for ${Math.round(call.at - dueAt)} ms` : 'never calls it',
      hint: '#no-history',
      about,
    };
  },
  'registers a new member before that': ({ about, begin, registered, isMember }) =>
    !isMember &&
    !(registered && registered.at < begin + MOMENT_MS) && {
      expected: 'catchUp should call register before it waits for the history',
      seen: registered ? 'calls it afterward' : "doesn't",
      hint: '#registers-late',
      about,
    },
  'sends the history as it was read, once': ({ history, sent: [sent, again] }) => {
    if (again)
      return { expected: 'catchUp should send the history once', seen: 'sends it again', about: again };
    if (!history) return undefined;
    const [excerpt] = sent!.args;
    if (isDeepStrictEqual(excerpt, history)) return undefined;
    const should = numbersIn(history);
    const numbers = numbersIn(excerpt);
    const changed = history.messages.find((each, n) => !isDeepStrictEqual(each, excerpt.messages[n]));
    const what = changed ? `message ${changed.sequenceNumber}` : 'its sequenceNumber';
    return {
      expected: `catchUp should send the history as it was read (messages: ${should})`,
      seen: should === numbers ? `changes ${what}` : `sends ${numbers}`,
      hint: '#history-changed',
      about: sent,
    };
  },
  // Each language has errors of its own, and the learner can turn them into a FrameError.
  'passes on an error': ({ about, error, ended: { threw, at } }) =>
    error &&
    !(
      threw &&
      (threw.code === 'room_unavailable') === (createdWith('chat/frames#FrameError', error) !== undefined)
    ) && {
      expected: 'catchUp should pass on the error from readHistory',
      seen: threw ? 'throws another one' : at === undefined ? 'waits forever' : 'returns',
      hint: '#error-not-passed-on',
      about,
    },
  // The client's next frame waits until `catchUp` has ended.
  'ends when the history is sent': ({ about, begin, end, history, ended: { threw, at } }) =>
    history &&
    (threw || !(at! > end - MOMENT_MS)) && {
      expected: `catchUp should return once the history has been sent, after ${end - begin} ms`,
      seen:
        at === undefined
          ? 'waits forever'
          : `${threw ? 'throws' : 'returns'} after ${Math.round(at - begin)} ms`,
      hint: at! < end - MOMENT_MS ? '#ends-early' : undefined,
      about,
    },
  'holds back live messages': ({ window, end, history, hasFailed, live }) => {
    const early = history && live.find(({ got }) => got && got.at < end - MOMENT_MS);
    return (
      early && {
        expected: `${early.text} should wait until ${window} has the history`,
        seen: 'lets it through before that',
        hint: hasFailed ? '#released-twice' : '#not-held',
        about: early.got,
      }
    );
  },
  'sends those that are new, and only those': ({ window, history, live }) => {
    const wrong = live.find(({ isKnown, got }) => isKnown === (got !== undefined));
    const reason = history
      ? `the history goes up to ${history.sequenceNumber}`
      : "the history couldn't be read";
    return (
      wrong && {
        expected: `${reason}, so ${wrong.text} should ${wrong.got ? 'be dropped' : `reach ${window}`}`,
        seen: wrong.got ? 'sends it' : 'never sends it',
        hint: history ? '#wrong-release' : '#not-released',
        about: wrong.got,
      }
    );
  },
};

export const catchUp: FunctionDescription<Joins, Record<`${Window}.roomIds`, unknown>> = {
  id: 'catchUp',
  exercise: 'catch-up',
  file: 'chat/catch-up',
  property: '`catchUp` sends the history first, and loses nothing that arrives meanwhile',
  chapter: 'real-time/10-chat-system.md#what-did-i-miss',
  records: CHAT_RECORDS,
  testCases: fc
    .tuple(
      fc.constantFrom(0, 0, 1_023, 2 ** 31),
      fc.boolean(),
      fc.array(joining, { minLength: 1, maxLength: 2 }),
      // Someone else, or Bob himself in another window.
      fc.constantFrom('carol1', 'bob2'),
      fc.array(joining, { maxLength: 1 }),
    )
    .map(([last, isMember, joins, window, others]) =>
      joiningAtOnce(PARTICIPANTS, [
        { window: 'bob1', roomId: 'r1', isMember, last, joins },
        { window, roomId: 'r2', isMember: false, last: 3, joins: others },
      ]),
    ),
  largest: joiningAfterMany(),
  rules: {
    'serves each join': (yours, { joins }) =>
      firstViolationAmong(
        FOR_EACH_JOIN,
        joins.map((join) => withResults(join, yours)),
      ),
    'is no sign of life': staysSilent,
  },
  view: (results, { calls }) => {
    const looks = calls.filter((call) => call.name === 'roomIds');
    return recordOf(looks.map((look) => [`${look.of}.roomIds`, results.of(look).returned]));
  },
  hintFor: () => '#rooms-changed',
  facts: ({ joins: { length } }) => ({
    clients: length > 3 ? `${length} join at once, and all but the last one read slowly` : undefined,
  }),
  untold: ['bufferedBytes'],
};
