import { type Entry, newer } from './entry.ts';
import type { Mode } from './settings.ts';

/** A write that was acknowledged, and then lost to another one. */
export interface Conflict {
  key: string;
  kept: Entry;
  lost: Entry;
  /** An explanation for people to read. */
  reason: string;
}

/**
 * Last write wins: the entry with the larger timestamp. If the timestamps are equal, it's the one whose
 * writer has the larger id, according to `>`. A node never uses a timestamp twice, so if that's equal, too,
 * they're copies of one write, and either will do. All owners choose the same write, whichever they saw first.
 */
export function merge(a: Entry, b: Entry): Entry {
  // TODO(session 3): Return one of the two: the same one on every node, even if some nodes pass a and b in
  // the opposite order. What if their timestamps are equal?
  // Helpers: an Entry has the fields timestamp and writer.
  throw new Error('not implemented: merge');
}

/**
 * Decides which of two entries for a key to keep. In mode `ap`, it's the one that `merge` chooses, with the
 * higher version of the two, so that readers never see the version decrease.
 */
export function resolve(a: Entry, b: Entry, mode: Mode): Entry {
  if (mode === 'cp') return newer(a, b);
  return { ...merge(a, b), version: Math.max(a.version, b.version) };
}

/** Whether the writer of `entry` knew about the `other` write. If not, the two writes are concurrent. */
export function knows(entry: Entry, other: Entry): boolean {
  return (entry.seen[other.writer] ?? 0) >= (other.seen[other.writer] ?? 0);
}

/**
 * Describes the loss if the writer of `kept` didn't know about `other`. Undefined if it did, because then
 * `kept` simply replaces `other`.
 */
export function conflictBetween(kept: Entry, other: Entry): Conflict | undefined {
  if (knows(kept, other)) return undefined;
  const reason =
    kept.timestamp === other.timestamp
      ? `Both have the timestamp ${kept.timestamp}: the larger writer id, ${kept.writer}, wins.`
      : `${kept.writer} wrote at ${kept.timestamp}, ${other.writer} at ${other.timestamp}: the larger timestamp wins.`;
  return { key: kept.key, kept, lost: other, reason };
}
