// @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-4

import { HttpError } from '../../shared/http-error.ts';
import type { Change, ReplicationLogEntry } from './entry.ts';

/** What a write needs from the leader. */
export interface LeadersLog {
  /** Adds an entry to the end of the leader's log: in memory, not yet on disk. */
  append(key: string, change: Change): ReplicationLogEntry;
  /** Sends the followers what they're missing, without waiting for any of them. */
  sendToFollowers(): void;
  /** Waits until an entry and all earlier ones are on the leader's own disk, and counts that copy. */
  store(entry: ReplicationLogEntry): Promise<void>;
}

/**
 * Writes a key on the leader.
 * Every write gets an entry of its own, and doesn't wait for other writes.
 *
 * @param isSafe resolves with true when enough nodes have the entry with this index on disk, and with false
 * when the leader has waited long enough or no longer leads
 * @returns the entry that was written
 * @throws HttpError 504 `timeout` if too few nodes confirmed the entry, which might still be lost
 */
export async function write(
  leadership: LeadersLog,
  key: string,
  change: Change,
  isSafe: (index: number) => Promise<boolean>,
): Promise<ReplicationLogEntry> {
  const entry = leadership.append(key, change);
  leadership.sendToFollowers();
  await leadership.store(entry);
  if (!(await isSafe(entry.index))) throw mayBeLost(key);
  return entry;
}

/**
 * The index of the last entry that a majority of all nodes have on disk. Whichever majority elects the next
 * leader, it includes one of these nodes.
 *
 * @param stored for each node, including the leader, the index of the last of the leader's entries that it's
 * known to have on disk
 */
export function majorityIndex(stored: readonly number[]): number {
  const descending = [...stored].sort((a, b) => b - a);
  return descending[Math.floor(stored.length / 2)] ?? 0;
}

function mayBeLost(key: string): HttpError {
  const message = `"${key}" is in the leader's log, but not enough nodes confirmed it. It might still be lost.`;
  return new HttpError(504, 'timeout', message);
}
