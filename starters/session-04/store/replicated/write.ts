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
  // TODO(session 4): When this returns, the write is safe:
  // - The change is in the leader's log, and on its disk.
  // - It has been sent to the followers.
  // - isSafe has returned true for its entry.
  // If isSafe returns false, the client gets the error from mayBeLost.
  // Helpers: leadership.append(key, change), which makes the ReplicationLogEntry to return, await
  // leadership.store(<entry>), leadership.sendToFollowers(), await isSafe(<index>), and mayBeLost(key).
  throw new Error('not implemented: write');
}

/**
 * The index of the last entry that a majority of all nodes have on disk. Whichever majority elects the next
 * leader, it includes one of these nodes.
 *
 * @param stored for each node, including the leader, the index of the last of the leader's entries that it's
 * known to have on disk
 */
export function majorityIndex(stored: readonly number[]): number {
  // TODO(session 4): Two of three nodes are enough. If the logs of three nodes end at [7, 9, 4], which is the
  // last entry that two of them have?
  throw new Error('not implemented: write');
}

function mayBeLost(key: string): HttpError {
  const message = `"${key}" is in the leader's log, but not enough nodes confirmed it. It might still be lost.`;
  return new HttpError(504, 'timeout', message);
}
