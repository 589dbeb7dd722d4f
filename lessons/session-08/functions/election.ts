/** Nodes and messages in an election. */

import * as fc from 'fast-check';
import type { Hint } from '../../../src/verify/authoring.ts';
import type { RaftCase } from '../../consensus/raft-nodes.ts';
import { newcomer, type RaftNode, raftMessage, raftNode, termOfMessage } from '../../consensus/raft-nodes.ts';

export const file = 'consensus/election';

export const anyNode = raftNode('follower', 'candidate', 'leader');
/** Half of these nodes can still grant their vote. Otherwise, nearly every response would be a refusal. */
export const voter = fc.oneof(anyNode, newcomer);

/** A message of the node's own term, or of one that's over. */
export const message = <Data extends object>(
  node: RaftNode,
  { peer, isOver }: { peer: number; isOver: boolean },
  data: Data,
) => {
  const term = termOfMessage(node, isOver);
  const type = 'voteGranted' in data ? 'RequestVoteResponse' : 'RequestVote';
  return raftMessage(type, { term, from: node.peers[peer % node.peers.length]!, to: node.id, data });
};

/** For a call after which `effects.persist` is false, but shouldn't be. */
export const hintForPersist = ({ effects }: RaftCase): Hint =>
  effects.persist ? '#persist-undone' : '#not-on-disk';
