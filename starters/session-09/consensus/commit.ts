import { lastIndex, termAt } from './log.ts';
import { hasMajority } from './quorum.ts';
import type { RaftNode } from './state.ts';

/**
 * Raises `commitIndex` to the last committed entry, and never lowers it.
 *
 * An entry is committed if a majority has it on disk and it's from the leader's own term. All entries before
 * it are committed with it. An entry from an earlier term isn't safe just because a majority has it: a later
 * leader might still replace it. (Raft paper, section 5.4.2 and figure 8)
 */
export function advanceCommitIndex(node: RaftNode): void {
  // TODO(session 9): Afterward, commitIndex is as high as Raft's commit rule allows.
  // - node.matchIndex says how much of the log each peer has.
  // - The leader counts, too, and it has the whole log.
  // Helpers: lastIndex(node.log), termAt(node.log, <index>), and hasMajority(<count>, node.clusterSize).
  throw new Error('not implemented: advance-commit-index');
}
