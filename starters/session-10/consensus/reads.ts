import type { Effects } from './effects.ts';
import { sendToAll } from './leader.ts';
import { hasMajority } from './quorum.ts';
import type { RaftState } from './state.ts';

/**
 * A client wants to read, and must not get anything older than a write that was already acknowledged. For
 * that, the leader must know two things: how far to apply the log, and that no other node has been elected in
 * the meantime. (Ongaro's thesis, section 6.4: ReadIndex)
 */
export function linearizableRead(node: RaftState, id: number, effects: Effects): void {
  // TODO(session 10):
  // 1. A node that doesn't lead can't serve the read: add it to effects.reads as not confirmed.
  // 2. The read must see what's committed now, and everything up to this leader's first entry, because
  //    earlier leaders may have committed it.
  // 3. Start a new round, remember the read with it in node.reads, and ask all peers. A response to a
  //    request from before the read arrived proves nothing.
  throw new Error('not implemented: linearizable-read');
}

/**
 * Serves the reads that are now certain to be up to date. Called after every step. A read that's confirmed or
 * refused moves from `node.reads` to `effects.reads`, which may already have others.
 */
export function confirmReads(node: RaftState, effects: Effects): void {
  // TODO(session 10): For each waiting read, refuse it if this node no longer leads. Confirm it if a
  // majority, including this node, has responded to its round or a later one, and everything up to its
  // readIndex has been applied. Otherwise, it keeps waiting.
  if (node.reads.length > 0) throw new Error('not implemented: confirm-reads');
}
