import type { Effects } from './effects.ts';
import { becomeLeader } from './leader.ts';
import { lastIndex, lastTerm } from './log.ts';
import type { Message, RequestVote, RequestVoteResponse } from './messages.ts';
import { hasMajority } from './quorum.ts';
import type { RaftState } from './state.ts';

/**
 * Becomes a follower in this term, without knowing the leader yet. If the term is later than its own, the
 * node hasn't voted in it yet. Everything else stays as it is, including the election timer.
 *
 * @param term no earlier than the node's own
 */
export function becomeFollower(node: RaftState, term: number, effects: Effects): void {
  // TODO(session 8):
  // 1. If the term is later, enter it and clear your vote. The term and the vote must be on disk before
  //    any response leaves.
  // 2. Become a follower, whatever the node was before. You don't know the leader yet.
  throw new Error('not implemented: become-follower');
}

/**
 * The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper, section
 * 5.2)
 */
export function onElectionTimeout(node: RaftState, effects: Effects): void {
  // TODO(session 8):
  // 1. Become a candidate in the next term, and clear node.leader.
  // 2. Vote for yourself, in votedFor and in votes. Votes from earlier elections don't count.
  // 3. All of that must be on disk before you ask for votes.
  // 4. Restart the election timer, because this election may fail.
  // 5. Send each peer a RequestVote.
  throw new Error('not implemented: election-timeout');
}

/**
 * A candidate asks for this node's vote. The node votes only once per term, and only for a candidate whose
 * log is at least as up to date as its own. The log whose last entry has the later term is more up to date.
 * If the terms are equal, the longer log is. (Raft paper, sections 5.2 and 5.4.1)
 *
 * @param message its term is never later than the node's own
 */
export function onRequestVote(
  node: RaftState,
  { from, term, data }: Message<RequestVote>,
  effects: Effects,
): RequestVoteResponse {
  // TODO(session 8):
  // 1. Refuse a candidate from an earlier term.
  // 2. Refuse if this term's vote went to another candidate.
  // 3. Refuse if the candidate's log is behind.
  // 4. Otherwise, vote for it. The vote must be on disk before the response leaves. A node that grants its
  //    vote gives the candidate time and restarts its election timer. A node that refuses doesn't.
  throw new Error('not implemented: request-vote');
}

/** A response to a RequestVote. With votes from a majority of all nodes, the candidate leads. */
export function onRequestVoteResponse(
  node: RaftState,
  { from, term, data }: Message<RequestVoteResponse>,
  effects: Effects,
): void {
  // TODO(session 8):
  // 1. Drop the response if the node is no longer a candidate, or if the response is from another term.
  // 2. Count only votes that were granted. Count each voter once, in node.votes.
  // 3. With a majority of all nodes, call becomeLeader.
  throw new Error('not implemented: count-votes');
}
