import type { Effects } from './effects.ts';
import { sendToAll } from './leader.ts';
import { hasMajority } from './quorum.ts';
import type { RaftNode } from './state.ts';

/**
 * A client wants to read, and must not get anything older than a write that was already acknowledged. For
 * that, the leader must know two things: how far to apply the log, and that no other node has been elected in
 * the meantime. (Ongaro's thesis, section 6.4: ReadIndex)
 */
export function linearizableRead(node: RaftNode, id: number, effects: Effects): void {
  // TODO(session 10): A node that doesn't lead refuses the read, in effects.reads. On a leader:
  // - The read waits in node.reads, until confirmReads confirms it.
  // - Its readIndex covers everything that's committed.
  // - A new leader's commitIndex can be behind, but all that earlier leaders committed comes before
  //   node.firstIndexOfTerm.
  // - Its round is a new one, so that responses to earlier requests can't confirm it.
  // - Every peer gets a request in that round.
  // Helpers: sendToAll(node, effects) sends every peer a request that belongs to node.round. A PendingRead
  // has the fields id, readIndex, and round, and a ReadAnswer has id and confirmed.
  throw new Error('not implemented: linearizable-read');
}

/**
 * Serves the reads that are now certain to be up to date. Called after every step. A read that's confirmed or
 * refused moves from `node.reads` to `effects.reads`, which may already have others.
 */
export function confirmReads(node: RaftNode, effects: Effects): void {
  // TODO(session 10): If this node no longer leads, every waiting read is refused. Otherwise, a read waits
  // until both of these are true, and then it's confirmed:
  // - A majority of all nodes have followed this leader since the read arrived.
  // - The state machine has applied everything that the read must see. node.lastApplied says how far it is.
  // Helpers: hasMajority(<count>, node.clusterSize). node.answeredRound has each peer's latest round.
  // effects.reads takes a ReadAnswer, with the fields id and confirmed.
  if (node.reads.length > 0) throw new Error('not implemented: confirm-reads');
}
