/** Nodes and messages in an election. */

import * as fc from 'fast-check';
import type { RequestVote, RequestVoteResponse } from '../../../solutions/consensus/messages.ts';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import type { Hint } from '../../../src/verify/authoring.ts';
import type { RaftCase } from '../../consensus/raft-nodes.ts';
import { newcomer, raftMessage, raftNode, termOfMessage } from '../../consensus/raft-nodes.ts';

export const file = 'consensus/election';

export const anyNode = raftNode('follower', 'candidate', 'leader');
/** Half of these nodes can still grant their vote. Otherwise, nearly every response would be a refusal. */
export const voter = fc.oneof(anyNode, newcomer);

interface Sender {
  peer: number;
  isOver: boolean;
}

/** For a message of the node's own term, or of one that's over. */
const envelope = (node: RaftNode, { peer, isOver }: Sender) => ({
  term: termOfMessage(node, isOver),
  from: node.peers[peer % node.peers.length]!,
  to: node.id,
});

export const voteRequest = (node: RaftNode, sender: Sender, data: RequestVote) =>
  raftMessage('RequestVote', { ...envelope(node, sender), data });

export const voteResponse = (node: RaftNode, sender: Sender, data: RequestVoteResponse) =>
  raftMessage('RequestVoteResponse', { ...envelope(node, sender), data });

/** For a call after which `effects.persist` is false, but shouldn't be. */
export const hintForPersist = ({ effects }: RaftCase): Hint =>
  effects.persist ? '#persist-undone' : '#not-on-disk';
