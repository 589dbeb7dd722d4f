import type { UncheckedJson } from '../../../machine/json.ts';

/** Two numbers count as equal if they differ by at most this much. */
const TOLERANCE = 0.01;

/** Larger numbers are times, in epoch ms. Two programs never read the clock at exactly the same time. */
export const EARLIEST_DATE = 1e12;
const DATE_TOLERANCE_MS = 3;

/**
 * The path to the first place where two values differ, such as `['calls', '0', 'returned']`. Numbers are compared with
 * a small tolerance. undefined and null count as the same, because Python only has None.
 * @returns undefined if they're equal
 */
export function findDifference(expected: UncheckedJson, seen: UncheckedJson): string[] | undefined {
  if ((expected ?? null) === (seen ?? null)) return undefined;
  if (typeof expected === 'number' && typeof seen === 'number') {
    const tolerance = expected > EARLIEST_DATE ? DATE_TOLERANCE_MS : TOLERANCE;
    return Math.abs(expected - seen) <= tolerance ? undefined : [];
  }
  const areObjects = expected && seen && typeof expected === 'object' && typeof seen === 'object';
  if (!areObjects || Array.isArray(expected) !== Array.isArray(seen) || expected.length !== seen.length)
    return [];
  const extra = Object.keys(seen).filter((key) => !Object.hasOwn(expected, key));
  for (const key of Object.keys(expected).concat(extra)) {
    const path = findDifference(expected[key], seen[key]);
    if (path) return [key, ...path];
  }
  return undefined;
}
