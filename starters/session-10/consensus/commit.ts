// @dsc-stand-in: This is our code for session 9. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-9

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
  for (let index = lastIndex(node.log); index > node.commitIndex; index -= 1) {
    if (termAt(node.log, index) !== node.currentTerm) return;
    const stored = node.peers.filter((peer) => node.matchIndex.get(peer)! >= index).length + 1;
    if (!hasMajority(stored, node.clusterSize)) continue;
    node.commitIndex = index;
    return;
  }
}
