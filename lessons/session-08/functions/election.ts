/** Nodes and messages in an election. */

import * as fc from 'fast-check';
import { newcomer, type RaftNode, raftNode } from '../../consensus/raft-nodes.ts';

export const file = 'consensus/election';

export const anyNode = raftNode('follower', 'candidate', 'leader');
/** Half of these nodes can still grant their vote. Otherwise, nearly every response would be a refusal. */
export const voter = fc.oneof(anyNode, newcomer);

/** A message of the node's own term, or of one that's over. */
export const message = (
  node: RaftNode,
  { peer, isOver }: { peer: number; isOver: boolean },
  data: object,
) => {
  const term = isOver ? node.currentTerm - 1 : node.currentTerm;
  return { term, from: node.peers[peer % node.peers.length]!, to: node.id, data };
};
