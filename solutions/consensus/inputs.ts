import type { Command, RaftMessage } from './messages.ts';

// ANCHOR: raft-input
/** What can happen to a node. */
export type Input =
  /** The election timer fired. A leader uses it to check that its followers still respond. */
  | { type: 'electionTimeout' }
  /** It's time for the leader's next heartbeat. */
  | { type: 'heartbeatTimeout' }
  /** A client has sent a command. */
  | { type: 'propose'; command: Command }
  /** A client wants to read. The id identifies the read in the effects. */
  | { type: 'read'; id: number }
  /** A request from another node arrived. */
  | { type: 'request'; message: RaftMessage }
  /** A response to one of this node's requests arrived. */
  | { type: 'response'; sent: RaftMessage; message: RaftMessage };
// ANCHOR_END: raft-input
