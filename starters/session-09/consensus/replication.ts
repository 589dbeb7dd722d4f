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
  // TODO(session 9):
  // - A leader from an earlier term is refused, and nothing changes.
  // - The node follows any other sender, even if it refuses the entries.
  // - The entries fit if both logs agree on the entry right before them.
  // - If they don't fit, the log and commitIndex stay as they are, and the refusal says where to try next.
  // If they fit:
  // - The log has all of them, even after a crash.
  // - The log loses entries only from the first conflict on (cutFrom), because the message might be an old
  //   one.
  // - The response's matchIndex is where the message ends, even if this log is longer.
  // - commitIndex catches up with leaderCommit, but only as far as that matchIndex.
  // - commitIndex never goes down.
  // Helpers: followLeader(node, from, effects), termAt(node.log, <index>), cutFrom(node.log, <index>), and
  // conflictIndex(node.log, data.prevLogIndex). If you set the flag effects.persist, the log is saved before
  // the response leaves. Return an AppendEntriesResponse, with the fields success, matchIndex, and perhaps
  // conflictIndex.
  throw new Error('not implemented: append-entries');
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
  // TODO(session 9): Responses can arrive late, twice, or out of order. Ignore a response unless this node
  // still leads in the request's term.
  // After a success:
  // - The peer's matchIndex is the highest index that it has confirmed in this term.
  // - Its nextIndex is the index right after that.
  // - The leader commits any entries that it now can.
  // After a refusal:
  // - The refusal is ignored if nextIndex has already gone back since that request was sent.
  // - Otherwise, nextIndex goes back by at least one. If the peer names a conflictIndex, going straight
  //   there saves round trips.
  // - Even then, nextIndex stays above matchIndex.
  // If the response tells the leader something new, a peer that's still missing entries gets them at once. If
  // a heartbeat's response brings no news, the leader doesn't send that peer another one.
  // Helpers: advanceCommitIndex(node), sendAppendEntries(node, from, effects), and lastIndex(node.log).
  throw new Error('not implemented: append-entries-response');
}
