import * as fc from 'fast-check';
import {
  type FunctionDescription,
  firstViolation,
  type Rules,
} from '../../../src/verify/functions/function-check.ts';
import type { CallResults, Scenario } from '../../../src/verify/functions/scenario.ts';
import { int } from '../../shared/inputs.ts';
import { ceilingOf, leavesTimingAlone, RETRY, type Timing, timing } from './timing.ts';

/** Enough calls to see whether the pauses are spread out. */
const PAUSES = 16;

/** If there are at least this many possible pauses, ms, more than a few equal ones are hardly an accident. */
const MANY_PAUSES = 100;
const MAX_ALIKE = 6;

/** Pauses can be rounded to whole milliseconds. */
const ROUNDING_MS = 1;

/** Some solutions overflow 32 bits, and some can't go past 2 ** 1023. */
const failures = fc.oneof({ withCrossShrink: true }, int(0, 12), fc.constantFrom(30, 1_100));

interface Pauses {
  /** What the calls returned, ms. */
  pauses: number[];
  ceiling: number;
  /** All rules expect the same. */
  expected: string;
}

function pausesOf({ calls }: CallResults, scenario: Scenario): Pauses {
  const [failures, timing] = scenario.calls[0]!.args as [number, Timing];
  const ceiling = ceilingOf(failures, timing);
  const pauses = calls.map(({ returned }) => returned as number);
  const { backoffBaseMs, backoffMaxMs } = timing;
  const expected = `backoffMs(${failures}) should return a random value from ${ceiling / 2} to ${ceiling} if backoffBaseMs is ${backoffBaseMs} and backoffMaxMs is ${backoffMaxMs}`;
  return { pauses, ceiling, expected };
}

const PAUSE_RULES: Rules<[Pauses]> = {
  'stays between half the ceiling and all of it': ({ pauses, ceiling, expected }) => {
    const wrong = pauses.findIndex(
      (pause) => !(pause >= ceiling / 2 - ROUNDING_MS && pause <= ceiling + ROUNDING_MS),
    );
    return wrong >= 0 && { expected, seen: `yours returns ${pauses[wrong]}` };
  },
  'has no favorite value': ({ pauses, ceiling, expected }) => {
    const often = pauses
      .map(Math.round)
      .find((pause, _, all) => all.filter((each) => each === pause).length > MAX_ALIKE);
    if (often === undefined || ceiling < 2 * MANY_PAUSES) return undefined;
    return { expected, seen: `yours often returns exactly ${often}`, hint: '#in-step' };
  },
  'spreads the pauses out': ({ pauses, ceiling, expected }) => {
    const [least, most] = [Math.min(...pauses), Math.max(...pauses)].map(Math.round) as [number, number];
    if (most - least >= ceiling / 10 - ROUNDING_MS) return undefined;
    return {
      expected,
      seen: most > least ? `yours always returns ${least} to ${most}` : `yours always returns ${most}`,
      hint: '#in-step',
    };
  },
};

export const backoffMs: FunctionDescription = {
  id: 'backoffMs',
  exercise: 'backoff',
  file: RETRY,
  promise: '`backoffMs` doubles the pause with each failure, up to a limit, and makes it random',
  chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
  scenarios: fc.tuple(failures, timing).map((args) => ({
    calls: Array.from({ length: PAUSES }, () => ({ of: RETRY, name: 'backoffMs', args })),
  })),
  rules: {
    'returns random pauses': (outcome, scenario) => firstViolation(PAUSE_RULES, pausesOf(outcome, scenario)),
    'leaves the timing as it is': leavesTimingAlone,
  },
};
