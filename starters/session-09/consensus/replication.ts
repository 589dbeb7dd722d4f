import { advanceCommitIndex } from './commit.ts';
import type { Effects } from './effects.ts';
import { followLeader } from './follower.ts';
import { sendAppendEntries } from './leader.ts';
import { conflictIndex, cutFrom, lastIndex, termAt } from './log.ts';
import type { AppendEntries, AppendEntriesResponse, Message } from './messages.ts';
import type { RaftState } from './state.ts';

/**
 * The leader sends entries, or none as a heartbeat. The node accepts them if its log matches the leader's up
 * to `prevLogIndex`. (Raft paper, figure 2 and section 5.3)
 *
 * @param message its term is never later than the node's own
 * @returns after a success, `matchIndex` says how far the two logs match; after a refusal, it's 0
 */
export function onAppendEntries(
  node: RaftState,
  { from, term, data }: Message<AppendEntries>,
  effects: Effects,
): AppendEntriesResponse {
  // TODO(session 9):
  // 1. Refuse a leader from an earlier term.
  // 2. Call followLeader, because the sender leads this term.
  // 3. Refuse if this log has no entry at prevLogIndex from the term prevLogTerm, and say where the leader
  //    can try next.
  // 4. Go through the entries one by one, and keep those that this log already has. At the first one that
  //    differs, remove everything from there on, but never earlier, and append the rest. A change to the log
  //    must be on disk before the response leaves.
  // 5. The log now matches the leader's up to the last entry of this message. Up to there, everything that
  //    leaderCommit covers is committed. commitIndex never goes down.
  throw new Error('not implemented: append-entries');
}

/**
 * A peer has responded. Either its log now matches this one up to the last entry that was sent, or the leader
 * has to try again with earlier entries.
 *
 * @param sent the request that the peer has responded to; this log may have grown since then
 */
export function onAppendEntriesResponse(
  node: RaftState,
  { data: sent }: Message<AppendEntries>,
  { from, term, data }: Message<AppendEntriesResponse>,
  effects: Effects,
): void {
  // TODO(session 9):
  // 1. Drop the response if the node no longer leads, or if the response is from another term.
  // 2. After a success, matchIndex is the last entry that was sent, but it never goes down, and nextIndex
  //    comes right after it. A majority may now have a new entry, so call advanceCommitIndex.
  // 3. After a refusal, lower nextIndex by at least one, or to conflictIndex if the peer names one, but
  //    never into the part that's known to match. A refusal is old if nextIndex has already gone back since
  //    its request, and then it changes nothing.
  // 4. Call sendAppendEntries, but only if the peer is still missing entries.
  throw new Error('not implemented: append-entries-response');
}
