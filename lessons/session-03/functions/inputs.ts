/** The store's files, names of nodes, and entries that conflict. */

import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { data } from '../../shared/functions.ts';
import { counter, int, json, mostly } from '../../shared/inputs.ts';
import { simplestOf } from '../../shared/simplest-of.ts';

export const RING = 'store/partitioned/ring';
export const MERGE = 'store/partitioned/merge';
export const COORDINATOR = 'store/partitioned/coordinator';

export const ENTRY = 'store/partitioned/entry#Entry';

export function hash32(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16);
}

export const node = int(1, 11).map((number) => `node${number}`);
export const nodes = fc.uniqueArray(node, { minLength: 1, maxLength: 6 });

const entry = fc.record({
  key: fc.constant('x'),
  value: json,
  deleted: fc.boolean(),
  version: counter,
  timestamp: simplestOf(
    fc.constantFrom(9, 10, 11),
    // Epoch ms: a moment, a second, or a day later.
    fc.constantFrom(0, 1, 40, 900, 86_400_000).map((later) => 1_700_000_000_000 + later),
    // By a clock that's a century fast.
    fc.constant(5_000_000_000_000),
  ),
});

/** Alphabetically, "a" comes before "B", but in character codes, it comes after. */
const writers = mostly<string[]>(fc.tuple(node, node), fc.constantFrom(['B', 'a'], ['a', 'B']));

/**
 * Two entries, often with the same timestamp or version. They always have different writers, because a node
 * never writes twice at the same time. The writer of the one with the higher version may have known about the
 * other one.
 */
export const entries = fc
  .record({
    a: entry,
    b: entry,
    writers,
    sameTime: fc.boolean(),
    sameVersion: fc.boolean(),
    knows: fc.boolean(),
  })
  .map(({ a, b, writers, sameTime, sameVersion, knows }) => {
    const other = {
      ...b,
      ...(sameTime && { timestamp: a.timestamp }),
      ...(sameVersion && { version: a.version }),
    };
    const both = [a, other].map((entry, index) => ({ ...entry, writer: writers[index]! }));
    return both.map((entry, index) => {
      const before = both[1 - index]!;
      const seen = { [entry.writer]: entry.version };
      if (knows && entry.version > before.version) seen[before.writer] = before.version;
      return data(ENTRY, { ...entry, seen });
    });
  })
  .filter(([a, b]) => a!.writer !== b!.writer);
