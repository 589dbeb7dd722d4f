import { isDeepStrictEqual } from 'node:util';
import type { UncheckedJson } from '../../machine/json.ts';
import type { Mismatch } from '../outcome.ts';

/** Values are shown whole if their text has fewer characters than this. */
const SHORT = 120;

/**
 * Says how two JSON values differ. For long lists and objects, it shows only the part that differs.
 * @param name what the value is
 */
export function describeDifference(actual: UncheckedJson, expected: UncheckedJson, name: string): Mismatch {
  // A name can end with a clause between commas.
  const what = name.replace(/,$/, '');
  const wanted = JSON.stringify(expected);
  const seen = JSON.stringify(actual) ?? 'nothing';
  const areAlike =
    [actual, expected].every((value) => typeof value === 'object' && value !== null) &&
    Array.isArray(actual) === Array.isArray(expected);
  if (!areAlike || Math.max(wanted.length, seen.length) < SHORT)
    return { expected: `${what}: ${wanted}`, seen };
  const keys = Object.keys({ ...expected, ...actual }).filter(
    (key) => !isDeepStrictEqual(actual[key], expected[key]),
  );
  if (!Array.isArray(actual)) {
    const fields = (value: UncheckedJson) =>
      keys.map((key) => `${key} ${JSON.stringify(value[key]) ?? 'missing'}`).join(', ');
    return { expected: `${what}: ${fields(expected)}`, seen: fields(actual) };
  }
  const at = Number(keys[0]);
  const items = (list: unknown[]) =>
    `${list.length} items, and item ${at + 1} is ${JSON.stringify(list[at]) ?? 'missing'}`;
  return { expected: `${what}: ${items(expected)}`, seen: items(actual) };
}
