import { lastIndex, termAt } from './log.ts';
import { hasMajority } from './quorum.ts';
import type { RaftState } from './state.ts';

/**
 * Raises `commitIndex` to the last committed entry, and never lowers it.
 *
 * An entry is committed if a majority has it on disk and it's from the leader's own term. All entries before
 * it are committed with it. An entry from an earlier term isn't safe just because a majority has it: a later
 * leader might still replace it. (Raft paper, section 5.4.2 and figure 8)
 */
export function advanceCommitIndex(node: RaftState): void {
  // TODO(session 9): Find the last entry that a majority has. matchIndex tells you about each peer, and the
  // leader itself has all entries. Only an entry from the leader's own term counts.
  throw new Error('not implemented: advance-commit-index');
}
