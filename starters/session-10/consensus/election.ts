// @dsc-stand-in: This is our code for session 8. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-8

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
  if (term > node.currentTerm) {
    node.currentTerm = term;
    node.votedFor = null;
    effects.persist = true;
  }
  node.state = 'follower';
  node.leader = null;
}

/**
 * The node hasn't heard from a leader in time, so it starts an election in a new term. (Raft paper, section
 * 5.2)
 */
export function onElectionTimeout(node: RaftNode, effects: Effects): void {
  node.state = 'candidate';
  node.leader = null;
  node.currentTerm += 1;
  node.votedFor = node.id;
  node.votes = new Set([node.id]);
  effects.persist = true;
  effects.resetElectionTimer = true;
  const data = { lastLogIndex: lastIndex(node.log), lastLogTerm: lastTerm(node.log) };
  for (const to of node.peers) {
    effects.send.push({ type: 'RequestVote', term: node.currentTerm, from: node.id, to, data });
  }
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
  const { lastLogIndex, lastLogTerm } = data;
  const own = { term: lastTerm(node.log), index: lastIndex(node.log) };
  const isUpToDate = lastLogTerm > own.term || (lastLogTerm === own.term && lastLogIndex >= own.index);
  const isFree = node.votedFor === null || node.votedFor === from;
  const voteGranted = term === node.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    node.votedFor = from;
    effects.persist = true;
    effects.resetElectionTimer = true;
  }
  return { voteGranted };
}

/** A response to a RequestVote. With votes from a majority of all nodes, the candidate leads. */
export function onRequestVoteResponse(
  node: RaftNode,
  { from, term, data }: Message<RequestVoteResponse>,
  effects: Effects,
): void {
  if (node.state !== 'candidate' || term !== node.currentTerm) return;
  if (!data.voteGranted) return;
  node.votes.add(from);
  if (hasMajority(node.votes.size, node.clusterSize)) becomeLeader(node, effects);
}
