import type { PersistentState, VolatileState } from './basic-state.ts';

// ANCHOR: raft-node
/** Everything the core knows about its node and the others. Only `step` changes it. */
export interface RaftNode extends PersistentState, VolatileState {
  readonly id: string;
  readonly peers: readonly string[];
  /** All nodes, including this one. */
  readonly clusterSize: number;
  /** The leader of this term, as far as this node knows. */
  leader: string | null;

  /** For a candidate: the nodes that voted for it. */
  votes: Set<string>;

  /** For a leader: the peers that have responded since its last election timeout. */
  heardFrom: Set<string>;
  /** For a leader: the index of the next entry to send to each peer. */
  nextIndex: Map<string, number>;
  /** For a leader: the last index where each peer's log is known to match this one. */
  matchIndex: Map<string, number>;
  /** For a leader: the peers that haven't responded yet to the last entries it sent them. */
  inFlight: Set<string>;
  readonly maxEntriesPerAppend: number;
  /** For a leader: the index of the first entry that it wrote itself. */
  firstIndexOfTerm: number;
  /** For a leader: the number of its latest check that it still leads. */
  round: number;
  /** For a leader: the latest round that each peer has responded to. */
  answeredRound: Map<string, number>;
  /** For a leader: reads that can't be served yet. */
  reads: PendingRead[];
}
// ANCHOR_END: raft-node

/** A read that hasn't been served yet. */
export interface PendingRead {
  id: number;
  /** The read must see every entry up to this index. */
  readIndex: number;
  /** The first round whose responses can confirm that this node still leads. */
  round: number;
}

/**
 * The state of a node when it starts: a follower that knows only what's on its disk.
 *
 * @param peers the other nodes
 */
export function createState(
  id: string,
  peers: readonly string[],
  { currentTerm, votedFor, log }: PersistentState,
  maxEntriesPerAppend = 64,
): RaftNode {
  return {
    id,
    peers,
    clusterSize: peers.length + 1,
    state: 'follower',
    currentTerm,
    votedFor,
    log: [...log],
    commitIndex: 0,
    lastApplied: 0,
    leader: null,
    votes: new Set(),
    heardFrom: new Set(),
    nextIndex: new Map(),
    matchIndex: new Map(),
    inFlight: new Set(),
    maxEntriesPerAppend,
    firstIndexOfTerm: 0,
    round: 0,
    answeredRound: new Map(),
    reads: [],
  };
}
