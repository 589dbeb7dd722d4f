// @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-4

import type { ReplicationLogEntry } from './entry.ts';
import type { ReplicationLog } from './replication-log.ts';

/** Part of a leader's log. */
export interface LogPart {
  /** The leader's term. */
  term: number;
  /** Index and term of the entry right before `entries`. */
  prevIndex: number;
  prevTerm: number;
  entries: readonly ReplicationLogEntry[];
}

/**
 * Copies part of the leader's log, unless the leader was replaced, or the entry right before that part is
 * missing in this node's log or differs.
 *
 * @param log this node's log
 * @param currentTerm this node's term
 * @param part must stay as it is
 * @returns whether the entries are now in this node's log, and on disk, even if they were here already
 */
export async function takeOver(log: ReplicationLog, currentTerm: number, part: LogPart): Promise<boolean> {
  if (part.term < currentTerm) return false;
  if (log.termAt(part.prevIndex) !== part.prevTerm) return false;
  log.merge(part.entries);
  await log.sync();
  return true;
}
