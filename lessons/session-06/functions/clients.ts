/** Many clients, and clients that read slowly. */

import * as fc from 'fast-check';
import type { Answer, Call, CallResults, Rule, TestCase } from '../../../src/verify/authoring.ts';
import { crowdOf, type GivenConnection, NAMES } from '../../chat/connections.ts';

/** More members than code that limits them would expect. */
export const CROWD = crowdOf(1_100);

/** How many bytes may be waiting for a client. */
export const LIMIT = 100;

/** For each window, the same amount is always waiting. */
export const always = (waiting: readonly number[]): Answer[][] => waiting.map((returns) => [{ returns }]);

/** One value for each window. */
export const forEach = <T>(value: fc.Arbitrary<T>) =>
  fc.array(value, { minLength: NAMES.length, maxLength: NAMES.length });

/** Nothing, almost as much as the limit, exactly that, and more. */
export const amounts = forEach(fc.constantFrom(0, 0, LIMIT - 1, LIMIT, LIMIT + 1, LIMIT + 2));

/** The windows that a function is called for. */
export const someWindows = fc.subarray(NAMES, { minLength: 1 });

/** How many bytes are waiting for a window in a round, which counts from 0. */
export const waitingFor = ({ given }: TestCase, window: string, round = 0): number =>
  (socketOf(given![window] as GivenConnection).bufferedBytes.answers[round]?.returns as number) ?? 0;

const socketOf = (connection: GivenConnection) => (connection.$base ?? connection).args[1];

/** The calls of `giveUp` for each window. */
export const givenUpIn = ({ fakes }: CallResults) =>
  Map.groupBy(
    fakes.filter(({ name }) => name === 'giveUp'),
    ({ args }): string => args[0],
  );

/** Looks at how long a window has been silent, for `staysSilent`. */
export const silenceOf = (of: string): Call => ({ of, name: 'silentMs', args: [], probe: true });

/** How much less silence a window can report, because its clock starts a moment after the test case's, ms. */
const SILENCE_GRAIN_MS = 5;

/** For test cases without a ping. */
export const staysSilent: Rule = ({ calls }, testCase) => {
  const reset = testCase.calls.find(({ name }, index) => {
    return name === 'silentMs' && calls[index]!.returned < calls[index]!.at! - SILENCE_GRAIN_MS;
  });
  return (
    reset && {
      expected: `${reset.of}.silentMs() should keep counting, because no ping has arrived`,
      seen: 'resets it',
      hint: '#silence-reset',
    }
  );
};
