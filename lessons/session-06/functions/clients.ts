/** Many clients, and clients that read slowly. */

import * as fc from 'fast-check';
import type { Rule } from '../../../src/verify/authoring.ts';
import { crowdOf, NAMES } from '../../chat/connections.ts';
import type { Answer, CallOf, CaseResults, TestCase } from '../../shared/functions.ts';
import type { Window } from '../../shared/solution.ts';

/** More members than code that limits them would expect. */
export const CROWD = crowdOf(1_100);

/** How many bytes may be waiting for a client. */
export const LIMIT = 100;

/** For each window, the same amount is always waiting. */
export const always = (waiting: readonly number[]): Answer<'bufferedBytes'>[][] =>
  waiting.map((returns) => [{ returns }]);

/** One value for each window. */
export const forEach = <T>(value: fc.Arbitrary<T>) =>
  fc.array(value, { minLength: NAMES.length, maxLength: NAMES.length });

/** Nothing, almost as much as the limit, exactly that, and more. */
export const amounts = forEach(fc.constantFrom(0, 0, LIMIT - 1, LIMIT, LIMIT + 1, LIMIT + 2));

/** The windows that a function is called for. */
export const someWindows = fc.subarray(NAMES, { minLength: 1 });

/** The values of `forEach`, by window. */
export const byWindow = (values: readonly number[]): Record<Window, number> =>
  Object.fromEntries(NAMES.map((name, n) => [name, values[n]!]));

/** The calls of `giveUp` for each window. */
export const givenUpIn = (results: CaseResults) =>
  Map.groupBy(results.callsOf('giveUp'), ({ args: [window] }) => window);

export type Silence = CallOf<Window, 'silentMs'>;

/** Looks at how long a window has been silent, for `staysSilent`. */
export const silenceOf = (of: Window): Silence => ({ of, name: 'silentMs', args: [], probe: true });

/** How much less silence a window can report, because its clock starts a moment after the test case's, ms. */
const SILENCE_GRAIN_MS = 5;

/** For test cases without a ping. */
export const staysSilent: Rule<[CaseResults, TestCase]> = (yours, { calls }) => {
  const reset = calls
    .filter((call) => call.name === 'silentMs')
    .find((look) => {
      const { returned: silentMs, at } = yours.of(look);
      return silentMs! < at! - SILENCE_GRAIN_MS;
    });
  return (
    reset && {
      expected: `${reset.of}.silentMs() should keep counting, because no ping has arrived`,
      seen: 'resets it',
      hint: '#silence-reset',
    }
  );
};
