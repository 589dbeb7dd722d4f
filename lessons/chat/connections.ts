import * as fc from 'fast-check';
import type { Socket } from '../../solutions/chat/web-socket.ts';
import { type Answer, create, dummy, fake, overlay, type TestCase } from '../shared/functions.ts';
import { similarNames } from '../shared/inputs.ts';
import type { Objects, Window } from '../shared/solution.ts';

/** The people in a test case, and the rooms. */
export interface Participants {
  /** Each window's user. */
  windows: Readonly<Record<Window, string>>;
  rooms: readonly string[];
}

/** The names of their windows, in order. */
export const windowsOf = ({ windows }: Participants) => Object.keys(windows) as Window[];

/** The names of the usual windows. */
export const NAMES: Window[] = ['alice1', 'alice2', 'bob1', 'bob2', 'carol1'];

/** Two users have two windows each, and the third has one. */
function participantsOf(users: readonly string[], rooms: Participants['rooms'], names = NAMES): Participants {
  return { windows: Object.fromEntries(names.map((name, n) => [name, users[Math.floor(n / 2)]!])), rooms };
}

const USERS = ['alice', 'bob', 'carol'];

/** The usual cast. */
export const PARTICIPANTS = participantsOf(USERS, ['r1', 'r2', 'r3']);

const WINDOWS = NAMES.map((_, n): Window => `window${n + 1}`);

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
  participants: Participants = PARTICIPANTS,
  waiting: readonly (readonly Answer<'bufferedBytes'>[])[] = [],
): Pick<Objects, Window> {
  const all = windowsOf(participants).map((name, index) => {
    const socket = overlay(dummy<Socket>('the socket'), {
      bufferedBytes: fake('bufferedBytes', ...(waiting[index] ?? [{ returns: 0 }])),
      send: fake(sendOf(name)),
      sendAndWait: fake(sendOf(name), { after: 1 }),
      close: fake(`${name}.close`),
    });
    return [name, create('chat/connection#Connection', participants.windows[name]!, socket)];
  });
  return Object.fromEntries(all);
}

/** The name of the fake that gets what's sent to a window. */
export const sendOf = (window: Window) => `${window}.send` as const;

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
