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
  // TODO(session 4): Accept the leader's entries, or refuse them.
  // - A leader from an earlier term is refused.
  // - The entries are refused unless both logs agree on the entry right before them.
  // - A refusal changes nothing.
  // - Accepted entries survive a power failure.
  // Helpers: log.termAt(<index>), log.merge(<entries>), and await log.sync().
  throw new Error('not implemented: take-over');
}
