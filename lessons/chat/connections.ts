import * as fc from 'fast-check';
import { type Answer, create, dummy, fake, overlay, type TestCase } from '../../src/verify/authoring.ts';
import { similarNames } from '../shared/inputs.ts';

/** The people in a test case, and the rooms. */
export interface Participants {
  /** Each window's user. */
  windows: Readonly<Record<string, string>>;
  rooms: readonly string[];
}

/** The names of the usual windows. */
export const NAMES = ['alice1', 'alice2', 'bob1', 'bob2', 'carol1'];

/** Two users have two windows each, and the third has one. */
function participantsOf(users: readonly string[], rooms: Participants['rooms'], names = NAMES): Participants {
  return { windows: Object.fromEntries(names.map((name, n) => [name, users[Math.floor(n / 2)]!])), rooms };
}

const USERS = ['alice', 'bob', 'carol'];

/** The usual cast. */
export const PARTICIPANTS = participantsOf(USERS, ['r1', 'r2', 'r3']);

const WINDOWS = NAMES.map((_, n) => `window${n + 1}`);

/** Users can have any name, and so can rooms. */
export const groups = fc.oneof(
  { withCrossShrink: true },
  fc.constantFrom(PARTICIPANTS, participantsOf(USERS, ['r1', 'R1', 'r1 '])),
  fc.constantFrom(...similarNames.map((names) => participantsOf(names, names, WINDOWS))),
);

/** Many users with one window each. */
export function crowdOf(size: number): Participants {
  const names = Array.from({ length: size }, (_, n) => `guest${n + 1}`);
  return { windows: Object.fromEntries(names.map((name) => [name, name])), rooms: PARTICIPANTS.rooms };
}

/**
 * Creates a connection for each window. Its fake socket records what's sent, and says how many bytes are
 * waiting.
 *
 * @param waiting for each window, what its socket says
 */
export function connections(
  { windows }: Participants = PARTICIPANTS,
  waiting: readonly (readonly Answer[])[] = [],
): Record<string, unknown> {
  const all = Object.entries(windows).map(([name, user], index) => {
    const socket = overlay(dummy('the socket'), {
      bufferedBytes: fake('bufferedBytes', ...(waiting[index] ?? [{ returns: 0 }])),
      send: fake(sendOf(name)),
      sendAndWait: fake(sendOf(name), { after: 1 }),
      close: fake(`${name}.close`),
    });
    return [name, create('chat/connection#Connection', user, socket)];
  });
  return Object.fromEntries(all);
}

/** The name of the fake that gets what's sent to a window. */
export const sendOf = (window: string): string => `${window}.send`;

/**
 * Lets the clients be silent for a while before the first call. Until the server gives up on them, that
 * mustn't make a difference, and settings can make its timeout as long as they like.
 */
export function afterSilence<Case extends TestCase>(testCases: fc.Arbitrary<Case>): fc.Arbitrary<Case> {
  return fc.tuple(testCases, fc.constantFrom(0, 0, 7_000, 55_000)).map(([testCase, at]) => {
    const [first, ...others] = testCase.calls;
    return { ...testCase, calls: [{ ...first!, at }, ...others] };
  });
}
