import type { Effects } from './effects.ts';
import { becomeLeader } from './leader.ts';
import { lastIndex, lastTerm } from './log.ts';
import type { Message, RequestVote, RequestVoteResponse } from './messages.ts';
import { hasMajority } from './quorum.ts';
import type { RaftNode } from './state.ts';

/**
 * Becomes a follower in this term, without knowing the leader yet. If the term is later than its own, the
 * node hasn't voted in it yet. Everything else stays as it is, including the election timer.
 *
 * @param term no earlier than the node's own
 */
export function becomeFollower(node: RaftNode, term: number, effects: Effects): void {
  // TODO(session 8):
  // - Afterward, the node is a follower, its currentTerm is term, and it knows no leader.
  // - In a later term, it hasn't voted yet.
  // - In the same term, it never gets a second vote.
  // - A crash can't make it forget its term or its vote.
  // Helpers: if you set the flag effects.persist, the term and the vote are saved before any message leaves.
  throw new Error('not implemented: become-follower');
}

/**
 * The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper, section
 * 5.2)
 */
export function onElectionTimeout(node: RaftNode, effects: Effects): void {
  // TODO(session 8):
  // - Afterward, the node is a candidate in the next term, and knows no leader.
  // - Its only vote so far is its own, in votedFor and in votes.
  // - A crash can't make it forget the new term or that vote.
  // - Every peer gets a RequestVote.
  // - If this election fails, there will be another.
  // Helpers: lastIndex(node.log), lastTerm(node.log), the list effects.send, and the flags effects.persist
  // and effects.resetElectionTimer. A message has the fields type, term, from, to, and data, which has
  // lastLogIndex and lastLogTerm.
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
  node: RaftNode,
  { from, term, data }: Message<RequestVote>,
  effects: Effects,
): RequestVoteResponse {
  // TODO(session 8): The response says voteGranted only if all of this is true:
  // - The candidate's term isn't earlier than this node's.
  // - This node hasn't voted for a different candidate in this term. The same one can ask twice.
  // - The candidate's log isn't behind this node's.
  // A yes survives a crash, and gives the candidate a full election timeout to win. A no changes nothing.
  // Helpers: lastIndex(node.log), lastTerm(node.log), and the flags effects.persist and
  // effects.resetElectionTimer. Return a RequestVoteResponse, with the field voteGranted.
  throw new Error('not implemented: request-vote');
}

/** A response to a RequestVote. With votes from a majority of all nodes, the candidate leads. */
export function onRequestVoteResponse(
  node: RaftNode,
  { from, term, data }: Message<RequestVoteResponse>,
  effects: Effects,
): void {
  // TODO(session 8): A candidate becomes the leader as soon as a majority of all nodes have said yes in its
  // current election.
  // - node.votes has the nodes that have said yes so far.
  // - A no changes nothing, and neither does a second yes from the same node.
  // - A response changes nothing if its election is over.
  // Helpers: hasMajority(<count>, node.clusterSize) and becomeLeader(node, effects).
  throw new Error('not implemented: count-votes');
}
