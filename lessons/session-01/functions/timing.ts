/** The settings that `backoffMs` and `sendWithRetry` share. */

import * as fc from 'fast-check';
import type { Timing } from '../../../solutions/messaging/retry.ts';
import type { Rule } from '../../../src/verify/authoring.ts';
import type { Call, CaseResults, TestCase } from '../../shared/functions.ts';
import { int, mostly } from '../../shared/inputs.ts';

export const RETRY = 'messaging/retry';

export const timing: fc.Arbitrary<Timing> = fc.record({
  attemptTimeoutMs: mostly(int(50, 300), int(5_000, 20_000)),
  backoffBaseMs: mostly(int(10, 100), int(1, 3)),
  backoffMaxMs: mostly(int(100, 2_000), int(20_000, 600_000)),
});

/** The longest pause after this many failures, ms. */
export function ceilingOf(failures: number, { backoffBaseMs, backoffMaxMs }: Timing): number {
  return Math.min(backoffBaseMs * 2 ** failures, backoffMaxMs);
}

/** A test case of either function. */
export interface Timed extends TestCase {
  /** The function's last call. */
  last: Call<typeof RETRY, 'backoffMs' | 'sendWithRetry'> & { timing: Timing };
}

const isTiming = (value: unknown): value is Timing =>
  (value as Timing | undefined)?.backoffBaseMs !== undefined;

/** All messages of a node share its timing. */
export const leavesTimingAlone: Rule<[CaseResults, Timed]> = (yours, { last }) => {
  const { args, index } = yours.of(last);
  const given = last.timing;
  const now = [...args].find(isTiming);
  const changed = now && (Object.keys(given) as (keyof Timing)[]).find((name) => now[name] !== given[name]);
  return (
    changed && {
      expected: `timing.${changed} should still be ${given[changed]} afterward`,
      seen: `changes it to ${Math.round(now[changed])}`,
      about: index,
      hint: '#changed-timing',
    }
  );
};
