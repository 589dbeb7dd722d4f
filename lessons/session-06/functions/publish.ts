import * as fc from 'fast-check';
import type { ChatMessage } from '../../../solutions/chat/message.ts';
import { firstViolationAmong, type Rules } from '../../../src/verify/authoring.ts';
import {
  connections,
  NAMES,
  PARTICIPANTS,
  type Participants,
  sendOf,
  windowsOf,
} from '../../chat/connections.ts';
import type { CallOf } from '../../shared/functions.ts';
import {
  type Answer,
  type CaseResults,
  data,
  type FunctionDescription,
  fake,
  given,
  overlay,
  type TestCase,
} from '../../shared/functions.ts';
import { recordOf } from '../../shared/inputs.ts';
import type { Window } from '../../shared/solution.ts';
import {
  amounts,
  byWindow,
  CROWD,
  givenUpIn,
  LIMIT,
  silenceOf,
  someWindows,
  staysSilent,
} from './clients.ts';

/** Something is sent to a room. By then, some time has passed, and other amounts are waiting for its members. */
const round = fc.record({
  isMessage: fc.constantFrom(true, false),
  /** Who it's about. */
  userId: fc.constantFrom('dora', 'alice'),
  passed: fc.constantFrom(1, 1, 40, 7_000, 55_000),
  waiting: amounts,
});

type Round = typeof round extends fc.Arbitrary<infer T> ? T : never;

const timestamp = 1_700_000_000_000;

/** News from a room: somebody has said something, or has come. */
function newsOf(isMessage: boolean, userId: string, sequenceNumber: number) {
  const roomId = 'r1';
  const message = { id: `id${sequenceNumber}`, roomId, userId, content: 'hi', timestamp, sequenceNumber };
  const presence = { userId, roomId, status: 'online', lastSeen: timestamp + sequenceNumber };
  const frame = isMessage ? { type: 'message', message } : { type: 'presence', ...presence };
  return data('chat/connection#Broadcast', {
    text: JSON.stringify(frame),
    roomId,
    message: isMessage ? data('chat/message#ChatMessage', message) : undefined,
  });
}

interface Publish extends CallOf<'chat/publish', 'publish'> {
  members: Window[];
  news: ReturnType<typeof newsOf>;
  /** How many bytes are waiting for each member at that time, if any. */
  waiting: Record<Window, number>;
}

interface Publishing extends TestCase {
  rounds: Publish[];
}

function publishTo(members: Window[], news: Publish['news'], waiting: Publish['waiting'] = {}): Publish {
  return {
    of: 'chat/publish',
    name: 'publish',
    args: [members.map(given), news, LIMIT, fake('giveUp')],
    members,
    news,
    waiting,
  };
}

function publishing([windows, rounds]: [Window[], Round[]]): Publishing {
  let at = 0;
  const times = rounds.map(({ passed }) => (at += passed));
  const waiting = NAMES.map((_, window) =>
    rounds.map(
      (round, n): Answer<'bufferedBytes'> => ({
        returns: round.waiting[window]!,
        until: times[n + 1] ?? 1e9,
      }),
    ),
  );
  // Members that were given up are gone.
  const isIn = (window: number, n: number) =>
    rounds.slice(0, n).every(({ waiting }) => waiting[window]! <= LIMIT);
  const calls = rounds.map(({ isMessage, userId, waiting }, n): Publish => {
    const members = windows.filter((name) => isIn(NAMES.indexOf(name), n));
    return { ...publishTo(members, newsOf(isMessage, userId, n + 1), byWindow(waiting)), at: times[n]! };
  });
  return {
    rounds: calls,
    given: inTheRoom(PARTICIPANTS, waiting),
    calls: [...calls, ...windows.map(silenceOf)],
  };
}

/** These clients have joined the room. */
const inTheRoom = (participants: Participants, waiting?: Answer<'bufferedBytes'>[][]) => {
  const clients = connections(participants, waiting);
  return recordOf(
    windowsOf(participants).map((name) => [name, overlay(clients[name]!, { roomIds: new Set(['r1']) })]),
  );
};

function toTheCrowd(): Publishing {
  const rounds = [true, false].map((isMessage) => publishTo(windowsOf(CROWD), newsOf(isMessage, 'dora', 1)));
  return { given: inTheRoom(CROWD), calls: rounds, rounds };
}

/** What one call did with each member. */
function deliveriesIn(yours: CaseResults, { rounds }: Publishing) {
  const givenUp = givenUpIn(yours);
  const byName = Map.groupBy(yours.fakes, ({ name }) => name);
  return rounds.flatMap(({ members, news: { text, message }, waiting }, about) => {
    const bytes = members.map((member) => waiting[member] ?? 0);
    const facts =
      members.length > NAMES.length
        ? { 'the room': `has ${members.length} members` }
        : { 'bytes waiting': members.map((member, n) => `${member}: ${bytes[n]}`).join(', ') };
    return members.map((member, n) => ({
      member,
      waiting: bytes[n]!,
      isAfterSlow: bytes.slice(0, n).some((each) => each > LIMIT),
      news: message
        ? `${message.userId}'s message`
        : `the presence update about ${(JSON.parse(text) as Pick<ChatMessage, 'userId'>).userId}`,
      sent: byName.get(sendOf(member))?.filter(({ args: [sent] }) => sent === text).length ?? 0,
      // It can give up a moment later, when the next call has begun.
      givenUpIn: givenUp.has(member)
        ? Math.min(givenUp.get(member)![0]!.begun, rounds.length) - 1
        : undefined,
      where: { about, facts },
    }));
  });
}

const FOR_EACH_MEMBER: Rules<[ReturnType<typeof deliveriesIn>[number]]> = {
  'gives up on it if it is slow': ({ member, waiting, givenUpIn, isAfterSlow, where }) =>
    waiting > LIMIT &&
    givenUpIn === undefined && {
      expected: `publish should give up on ${member}, which has ${waiting} bytes waiting (the limit is ${LIMIT})`,
      seen: "doesn't",
      hint: isAfterSlow ? '#after-slow-reader' : '#slow-reader',
      ...where,
    },
  'keeps it otherwise': ({ member, waiting, givenUpIn, where }) =>
    waiting <= LIMIT &&
    givenUpIn! <= where.about && {
      expected: `publish should keep ${member}, which has ${waiting} bytes waiting (the limit is ${LIMIT})`,
      seen: 'gives up on it',
      hint: '#keeps-up',
      ...where,
    },
  // It's fine if a slow member gets it, too.
  'sends to it once': ({ member, waiting, news, sent, isAfterSlow, where }) =>
    waiting <= LIMIT &&
    sent !== 1 && {
      expected: `publish should send ${member} ${news}`,
      seen: sent === 0 ? "doesn't" : `sends it ${sent} times`,
      hint: sent > 0 ? undefined : isAfterSlow ? '#after-slow-reader' : '#member-left-out',
      ...where,
    },
};

export const publish: FunctionDescription<Publishing> = {
  id: 'publish',
  exercise: 'publish',
  file: 'chat/publish',
  property: '`publish` sends to everyone in the room, and gives up on those who read too slowly',
  chapter: 'real-time/09-pub-sub.md#fan-out',
  testCases: fc.tuple(someWindows, fc.array(round, { minLength: 1, maxLength: 3 })).map(publishing),
  largest: toTheCrowd(),
  rules: {
    'serves each member': (yours, testCase) =>
      firstViolationAmong(FOR_EACH_MEMBER, deliveriesIn(yours, testCase)),
    'is no sign of life': staysSilent,
  },
  facts: () => ({}),
  defaults: { timestamp },
  untold: ['bufferedBytes', ...windowsOf(CROWD).map(sendOf)],
};
