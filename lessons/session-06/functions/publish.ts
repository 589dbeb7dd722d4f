import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  fake,
  given,
  type Scenario,
} from '../../../src/verify/functions/scenario.ts';
import { CAST, callsOf, comparableResults, connections, NAMES, receiverOf } from '../../chat/connections.ts';
import { amounts, CROWD, LIMIT } from './clients.ts';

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

export const publish: FunctionDescription = {
  id: 'publish',
  exercise: 'publish',
  file: 'chat/publish',
  promise: '`publish` sends to everyone in the room, and gives up on those who read too slowly',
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
  hintFor: (seen, expected, scenario) =>
    isDeepStrictEqual(sentIn(seen, scenario), sentIn(expected, scenario)) ? undefined : '#wrong-receivers',
};
