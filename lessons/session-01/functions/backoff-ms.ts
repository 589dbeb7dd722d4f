import * as fc from 'fast-check';
import type { Timing } from '../../../solutions/messaging/retry.ts';
import type { Hint, Rule, Violation } from '../../../src/verify/authoring.ts';
import { type CallOf, type CaseResults, data, type FunctionDescription } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { simplestOf } from '../../shared/simplest-of.ts';
import type { Timed } from './timing.ts';
import { ceilingOf, leavesTimingAlone, RETRY, timing } from './timing.ts';

/** Enough calls to see whether the pauses are spread out. */
const PAUSES = 16;

/** If there are at least this many possible pauses, ms, more than a few equal ones are hardly an accident. */
const MANY_PAUSES = 100;
const MAX_ALIKE = 6;

/** Pauses can be rounded to whole milliseconds. */
const ROUNDING_MS = 1;

/** Some solutions overflow 32 bits, and some can't go past 2 ** 1023. */
const failures = simplestOf(int(0, 12), fc.constantFrom(30, 1_100));

type Pause = CallOf<typeof RETRY, 'backoffMs'>;

interface Pauses extends Timed {
  failures: number;
  timing: Timing;
  calls: Pause[];
}

function pausesAfter(failures: number, timing: Timing): Pauses {
  const call: Pause = {
    of: RETRY,
    name: 'backoffMs',
    args: [failures, data(`${RETRY}#Timing`, timing)],
    probe: true,
  };
  const last = { ...call, timing };
  return {
    failures,
    timing,
    last,
    calls: [...Array.from({ length: PAUSES - 1 }, () => ({ ...call })), last],
  };
}

/** Says what's wrong with the pauses that the calls returned, if anything. */
const returnsRandomPauses: Rule<[CaseResults, Pauses]> = (yours, { failures, timing, calls }) => {
  const ceiling = ceilingOf(failures, timing);
  const pauses = calls.map((call) => yours.of(call).returned!);
  const least = Math.round(Math.min(...pauses));
  const most = Math.round(Math.max(...pauses));
  const violation = (seen: string, hint?: Hint, about = 0): Violation => ({
    expected: `backoffMs(${failures}, timing) should return a random pause from ${ceiling / 2} to ${ceiling}`,
    seen,
    about,
    hint,
    facts: {
      backoffBaseMs: timing.backoffBaseMs,
      backoffMaxMs: timing.backoffMaxMs,
      [`${PAUSES} calls returned`]: pauses.every(Number.isFinite) ? pauses.map(Math.round) : undefined,
    },
  });
  const odd = pauses.findIndex((pause) => !Number.isFinite(pause));
  if (odd >= 0) return violation("doesn't return a finite number", undefined, odd);
  const range = most > least ? `returns ${least} to ${most}` : `always returns ${most}`;
  if (pauses.some((pause) => pause < ceiling / 2 - ROUNDING_MS || pause > ceiling + ROUNDING_MS)) {
    if (most > timing.backoffMaxMs + ROUNDING_MS) return violation(range, '#above-the-maximum');
    const isTooWide = least > -1 && most > 2 * (least + ROUNDING_MS);
    return violation(range, isTooWide ? '#wide-range' : { key: '#wrong-ceiling', values: { failures } });
  }
  if (most - least < ceiling / 10 - ROUNDING_MS) return violation(range, '#in-step');
  const often = pauses
    .map(Math.round)
    .find((pause, _, all) => all.filter((each) => each === pause).length > MAX_ALIKE);
  const hasFavorite = often !== undefined && ceiling >= 2 * MANY_PAUSES;
  return hasFavorite && violation(`often returns exactly ${often}`, '#in-step');
};

export const backoffMs: FunctionDescription<Pauses> = {
  id: 'backoffMs',
  exercise: 'backoff',
  file: RETRY,
  property: '`backoffMs` doubles the pause with each failure, up to a limit, and makes it random',
  chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
  testCases: fc.tuple(failures, timing).map(([failures, timing]) => pausesAfter(failures, timing)),
  rules: {
    'returns random pauses': returnsRandomPauses,
    'leaves the timing as it is': leavesTimingAlone,
  },
};
