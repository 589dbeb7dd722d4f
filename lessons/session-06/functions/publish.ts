import * as fc from 'fast-check';
import {
  type Answer,
  type Call,
  type CallResults,
  data,
  type FunctionDescription,
  fake,
  firstViolationAmong,
  given,
  overlay,
  type Rules,
  type Special,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { connections, NAMES, PARTICIPANTS, sendOf, windowIn } from '../../chat/connections.ts';
import {
  amounts,
  CROWD,
  givenUpIn,
  LIMIT,
  silenceOf,
  someWindows,
  staysSilent,
  waitingFor,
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

/** News from a room: somebody has said something, or has come. */
function newsOf(isMessage: boolean, userId: string, sequenceNumber: number) {
  const [roomId, timestamp] = ['r1', 1_700_000_000_000];
  const message = { id: `id${sequenceNumber}`, roomId, userId, content: 'hi', timestamp, sequenceNumber };
  const presence = { userId, roomId, status: 'online', lastSeen: timestamp + sequenceNumber };
  const frame = isMessage ? { type: 'message', message } : { type: 'presence', ...presence };
  return data('chat/connection#Broadcast', {
    text: JSON.stringify(frame),
    roomId,
    message: isMessage ? data('chat/message#ChatMessage', message) : undefined,
  });
}

function publishing([windows, rounds]: [string[], Round[]]): TestCase {
  let at = 0;
  const times = rounds.map(({ passed }) => (at += passed));
  const waiting = NAMES.map((_, window) =>
    rounds.map((round, n): Answer => ({ returns: round.waiting[window], until: times[n + 1] ?? 1e9 })),
  );
  // Members that were given up are gone.
  const isIn = (window: number, n: number) =>
    rounds.slice(0, n).every(({ waiting }) => waiting[window]! <= LIMIT);
  const calls = rounds.map(({ isMessage, userId }, n): Call => {
    const members = windows.filter((name) => isIn(NAMES.indexOf(name), n)).map(given);
    const args = [members, newsOf(isMessage, userId, n + 1), LIMIT, fake('giveUp')];
    return { of: 'chat/publish', name: 'publish', args, at: times[n]! };
  });
  return {
    given: inTheRoom(connections(PARTICIPANTS, waiting)),
    calls: [...calls, ...windows.map(silenceOf)],
  };
}

/** These clients have joined the room. */
const inTheRoom = (clients: Record<string, unknown>) =>
  Object.fromEntries(
    Object.entries(clients).map(([name, client]) => [
      name,
      overlay(client as Special, { roomIds: new Set(['r1']) }),
    ]),
  );

/** What one call did with each member. */
function deliveriesIn(outcome: CallResults, testCase: TestCase) {
  const givenUp = givenUpIn(outcome);
  const byName = Map.groupBy(outcome.fakes, ({ name }) => name);
  const rounds = testCase.calls.filter(({ probe }) => !probe);
  return rounds.flatMap(({ args }, about) => {
    const members = (args[0] as []).map(windowIn);
    const { text, message } = args[1] as ReturnType<typeof newsOf>;
    const bytes = members.map((member) => waitingFor(testCase, member, about));
    const facts =
      members.length > NAMES.length
        ? { 'the room': `has ${members.length} members` }
        : { 'bytes waiting': members.map((member, n) => `${member}: ${bytes[n]}`).join(', ') };
    return members.map((member, n) => ({
      member,
      waiting: bytes[n]!,
      isAfterSlow: bytes.slice(0, n).some((each) => each > LIMIT),
      news: message ? `${message.userId}'s message` : `the presence update about ${JSON.parse(text).userId}`,
      sent: byName.get(sendOf(member))?.filter(({ args }) => args[0] === text).length ?? 0,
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

export const publish: FunctionDescription = {
  id: 'publish',
  exercise: 'publish',
  file: 'chat/publish',
  property: '`publish` sends to everyone in the room, and gives up on those who read too slowly',
  chapter: 'real-time/09-pub-sub.md#fan-out',
  testCases: fc.tuple(someWindows, fc.array(round, { minLength: 1, maxLength: 3 })).map(publishing),
  largest: {
    given: inTheRoom(connections(CROWD)),
    calls: [true, false].map((isMessage) => ({
      of: 'chat/publish',
      name: 'publish',
      args: [Object.keys(CROWD.windows).map(given), newsOf(isMessage, 'dora', 1), LIMIT, fake('giveUp')],
    })),
  },
  rules: {
    'serves each member': (outcome, testCase) =>
      firstViolationAmong(FOR_EACH_MEMBER, deliveriesIn(outcome, testCase)),
    'is no sign of life': staysSilent,
  },
  facts: () => ({}),
  untold: ['bufferedBytes', ...Object.keys(CROWD.windows).map(sendOf)],
};
