import * as fc from 'fast-check';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  fake,
  resultsOf,
  type Scenario,
} from '../../src/verify/functions/scenario.ts';
import { similarNames } from '../shared/inputs.ts';

/** The people in a scenario, and the rooms. */
export interface Cast {
  /** Each window's user. */
  windows: Readonly<Record<string, string>>;
  rooms: readonly string[];
}

/** Two users have two windows each, and the third has one. */
function castOf([first, second, third]: readonly [string, string, string], rooms: Cast['rooms']): Cast {
  const users = [first, first, second, second, third];
  return { windows: Object.fromEntries(users.map((user, n) => [`${user}${(n % 2) + 1}`, user])), rooms };
}

/** The usual cast. These are three different rooms. */
export const CAST = castOf(['alice', 'bob', 'carol'], ['r1', 'R1', 'r1 ']);

/** Users can have any name, and so can rooms. */
export const casts = fc.oneof(
  { withCrossShrink: true },
  fc.constant(CAST),
  fc.constantFrom(...similarNames.map((names) => castOf(names, names))),
);

/** The names of the usual windows. */
export const NAMES = Object.keys(CAST.windows);

/** Many users with one window each. */
export function crowdOf(size: number): Cast {
  const names = Array.from({ length: size }, (_, n) => `guest${n + 1}`);
  return { windows: Object.fromEntries(names.map((name) => [name, name])), rooms: CAST.rooms };
}

/**
 * Creates a connection for each window. Its fake socket records what's sent, and says how many bytes are
 * waiting.
 *
 * @param waiting for each window, what its socket says
 */
export function connections(
  { windows }: Cast = CAST,
  waiting: readonly (readonly Answer[])[] = [],
): Record<string, unknown> {
  const all = Object.entries(windows).map(([name, user], index) => {
    const socket = {
      bufferedBytes: fake('bufferedBytes', ...(waiting[index] ?? [{ returns: 0 }])),
      send: fake(SENT_TO + name),
      close: fake(`close ${name}`),
    };
    return [name, create('chat/connection#Connection', user, socket)];
  });
  return Object.fromEntries(all);
}

/** How outcomes name what's sent to a client. */
export const SENT_TO = 'send to ';

/** The client that a call was sent to. @returns undefined if it was a call of something else */
export function receiverOf(name: string): string | undefined {
  return name.startsWith(SENT_TO) ? name.slice(SENT_TO.length) : undefined;
}

/**
 * Lets the clients be silent for a while before the first call. Until the server gives up on them, that
 * mustn't make a difference, and settings can make its timeout as long as they like.
 */
export function afterSilence(scenarios: fc.Arbitrary<Scenario>): fc.Arbitrary<Scenario> {
  return fc.tuple(scenarios, fc.constantFrom(0, 0, 7_000, 55_000)).map(([scenario, at]) => {
    const [first, ...others] = scenario.calls;
    return { ...scenario, calls: [{ ...first!, at }, ...others] };
  });
}

const look = (of: string, name: string, ...args: unknown[]): Call => ({ of, name, args });

/**
 * Calls that list the members of each room and the rooms of each connection, and say how long it has been silent. Only
 * a ping changes that.
 */
export const looks = ({ windows, rooms }: Cast): Call[] => [
  ...rooms.map((room) => look('rooms', 'membersOf', room)),
  // Asking for a room's members doesn't create the room.
  look('rooms', 'roomIds'),
  ...Object.keys(windows).map((name) => look(name, 'roomIds')),
  ...Object.keys(windows)
    .slice(0, NAMES.length)
    .map((name) => look(name, 'silentMs')),
];

/** Sorts lists of rooms and members, because the contract doesn't specify their order, and rounds times to seconds. */
export function comparableResults(outcome: CallResults): any[] {
  return resultsOf(outcome).map((result: any) => {
    if (typeof result.returned === 'number') return { returned: Math.round(result.returned / 1_000) };
    return Array.isArray(result.returned) ? { returned: result.returned.toSorted() } : result;
  });
}

/** The calls of these fakes, sorted, and without any extra arguments that callbacks get. */
export function callsOf({ fakes }: CallResults, ...names: string[]): string[] {
  const calls = fakes.filter(({ name }) => names.some((each) => name.startsWith(each)));
  return calls
    .map(({ name, args }) => `${name}: ${args.slice(0, name === 'announce' ? 2 : 1).join(', ')}`)
    .sort();
}
