import type { LogEntry } from './messages.ts';

// ANCHOR: raft-state
/** Figure 2's "persistent state": what must be on disk before a response is sent. */
export interface PersistentState {
  /** The latest term this node has seen. */
  currentTerm: number;
  /** The candidate that got this node's vote in this term. */
  votedFor: string | null;
  log: LogEntry[];
}

/** Figure 2's "volatile state": what a node can lose in a crash, because it can be rebuilt. */
export interface VolatileState {
  state: 'follower' | 'candidate' | 'leader';
  /** The index of the last entry that's known to be committed. */
  commitIndex: number;
  /** The index of the last entry that was applied to the state machine. */
  lastApplied: number;
}
// ANCHOR_END: raft-state
