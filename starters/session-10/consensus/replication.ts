// @dsc-stand-in: This is our code for session 9. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-9

import { advanceCommitIndex } from './commit.ts';
import type { Effects } from './effects.ts';
import { followLeader } from './follower.ts';
import { sendAppendEntries } from './leader.ts';
import { conflictIndex, cutFrom, lastIndex, termAt } from './log.ts';
import type { AppendEntries, AppendEntriesResponse, Message } from './messages.ts';
import type { RaftNode } from './state.ts';

/**
 * The leader sends entries, or none as a heartbeat. The node accepts them if its log matches the leader's up
 * to `prevLogIndex`. (Raft paper, figure 2 and section 5.3)
 *
 * @param message its term is never later than the node's own
 * @returns after a success, `matchIndex` says how far the two logs match; after a refusal, it's 0
 */
export function onAppendEntries(
  node: RaftNode,
  { from, term, data }: Message<AppendEntries>,
  effects: Effects,
): AppendEntriesResponse {
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = data;
  if (term < node.currentTerm) return { success: false, matchIndex: 0 };
  followLeader(node, from, effects);
  if (termAt(node.log, prevLogIndex) !== prevLogTerm) {
    return { success: false, matchIndex: 0, conflictIndex: conflictIndex(node.log, prevLogIndex) };
  }
  for (const entry of entries) {
    if (termAt(node.log, entry.index) === entry.term) continue;
    cutFrom(node.log, entry.index);
    node.log.push(entry);
    effects.persist = true;
  }
  const matchIndex = prevLogIndex + entries.length;
  node.commitIndex = Math.max(node.commitIndex, Math.min(leaderCommit, matchIndex));
  return { success: true, matchIndex };
}

/**
 * A peer has responded. Either its log now matches this one up to the last entry that was sent, or the leader
 * has to try again with earlier entries.
 *
 * @param sent the request that the peer has responded to; this log may have grown since then
 */
export function onAppendEntriesResponse(
  node: RaftNode,
  { term, data: sent }: Message<AppendEntries>,
  { from, data }: Message<AppendEntriesResponse>,
  effects: Effects,
): void {
  if (node.state !== 'leader' || term !== node.currentTerm) return;
  const { success, conflictIndex } = data;
  const known = node.matchIndex.get(from)!;
  if (success) {
    const matchIndex = Math.max(known, sent.prevLogIndex + sent.entries.length);
    node.matchIndex.set(from, matchIndex);
    node.nextIndex.set(from, matchIndex + 1);
    advanceCommitIndex(node);
    // An earlier response has confirmed as much, and triggered the next request. Another would be a duplicate.
    if (matchIndex === known) return;
  } else {
    const earlier = Math.min(sent.prevLogIndex, conflictIndex ?? sent.prevLogIndex);
    const next = Math.max(known + 1, earlier);
    // Unless the leader goes back, it would only repeat a request, and be refused again.
    if (next >= node.nextIndex.get(from)!) return;
    node.nextIndex.set(from, next);
  }
  if (node.nextIndex.get(from)! <= lastIndex(node.log)) sendAppendEntries(node, from, effects);
}
