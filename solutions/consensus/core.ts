import { Effects } from './effects.ts';
import { becomeFollower, onElectionTimeout, onRequestVote, onRequestVoteResponse } from './election.ts';
import { checkQuorum } from './follower.ts';
// @since 9
// ~ import { onAppendEntries } from './heartbeat.ts';
// @end
import type { Input } from './inputs.ts';
import { noteResponse, propose, sendToAll } from './leader.ts';
import type { RaftMessage } from './messages.ts';
import { confirmReads, linearizableRead } from './reads.ts';
import { onAppendEntries, onAppendEntriesResponse } from './replication.ts'; // @since 9
import type { RaftNode } from './state.ts';

// The shell needs only these two, and `step`.
export { createState, type RaftNode } from './state.ts';

// ANCHOR: raft-step
/**
 * All of Raft: something happens, the state changes, and the effects say what to do next. The same state and
 * input always give the same result, because there's no clock, network, disk, or randomness in here. (Raft
 * paper, figure 2)
 */
export function step(node: RaftNode, input: Input): Effects {
  const effects = new Effects();
  switch (input.type) {
    case 'electionTimeout':
      if (node.state === 'leader') checkQuorum(node, effects);
      else onElectionTimeout(node, effects);
      break;
    case 'heartbeatTimeout':
      if (node.state === 'leader') sendToAll(node, effects);
      break;
    case 'request':
      observeTerm(node, input.message, effects);
      effects.reply = respond(node, input.message, effects);
      break;
    case 'response':
      observeTerm(node, input.message, effects);
      onResponse(node, input.sent, input.message, effects);
      break;
    case 'propose':
      propose(node, input.command, effects);
      break;
    // @since 10
    case 'read':
      linearizableRead(node, input.id, effects);
      break;
    // @end
  }
  applyCommitted(node, effects);
  // @since 10
  confirmReads(node, effects);
  // @end
  return effects;
}
// ANCHOR_END: raft-step

// ANCHOR: raft-observe-term
/** Every request and response carries its sender's term. A later one means that this node's term is over. */
function observeTerm(node: RaftNode, { term }: RaftMessage, effects: Effects): void {
  if (term > node.currentTerm) becomeFollower(node, term, effects);
}
// ANCHOR_END: raft-observe-term

// ANCHOR: raft-apply-committed
/** Adds all newly committed entries to the effects, in order, and each only once. */
function applyCommitted(node: RaftNode, effects: Effects): void {
  while (node.lastApplied < node.commitIndex) {
    node.lastApplied += 1;
    effects.apply.push(node.log[node.lastApplied - 1]!);
  }
}
// ANCHOR_END: raft-apply-committed

/** Handles a request from another node, and returns the response. */
function respond(node: RaftNode, request: RaftMessage, effects: Effects): RaftMessage | null {
  switch (request.type) {
    case 'RequestVote': {
      const data = onRequestVote(node, request, effects);
      return { type: 'RequestVoteResponse', term: node.currentTerm, from: node.id, to: request.from, data };
    }
    case 'AppendEntries': {
      const data = onAppendEntries(node, request, effects);
      return { type: 'AppendEntriesResponse', term: node.currentTerm, from: node.id, to: request.from, data };
    }
    default:
      return null;
  }
}

function onResponse(node: RaftNode, sent: RaftMessage, message: RaftMessage, effects: Effects): void {
  if (message.type === 'RequestVoteResponse') onRequestVoteResponse(node, message, effects);
  if (message.type !== 'AppendEntriesResponse' || sent.type !== 'AppendEntries') return;
  noteResponse(node, sent);
  // @since 9
  onAppendEntriesResponse(node, sent, message, effects);
  // @end
}
