import { isDeepStrictEqual } from 'node:util';
import type { Broken } from '../check.ts';

/** Lists are shown whole if their text has fewer characters than this. */
const SHORT = 160;

/**
 * Says how two JSON values differ. For long lists, it shows only the first item that differs.
 * @param what names the value
 */
export function describeDifference(actual: unknown, expected: unknown, what: string): Broken {
  const [wanted, seen] = [JSON.stringify(expected), JSON.stringify(actual) ?? 'nothing'];
  if (!Array.isArray(actual) || !Array.isArray(expected) || Math.max(wanted.length, seen.length) < SHORT) {
    return { expected: `${what} is ${wanted}`, seen };
  }
  const index = actual.findIndex((item, at) => !isDeepStrictEqual(item, expected[at]));
  const at = index < 0 ? Math.min(actual.length, expected.length) : index;
  const item = (list: unknown[]) => (at < list.length ? JSON.stringify(list[at]) : 'nothing more');
  return {
    expected: `${what} has ${expected.length} items, and item ${at + 1} is ${item(expected)}`,
    seen: `${actual.length} items, and item ${at + 1} is ${item(actual)}`,
  };
}
