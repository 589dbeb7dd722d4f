import type { Replica } from './replica.ts';

/** How far behind a node is. */
export interface Lag {
  id: string;
  role: string;
  /** How long this node's log is, how far it's known to be committed, and how far it's applied. */
  lastLogIndex: number;
  commitIndex: number;
  appliedIndex: number;
  /** How long the leader's log was when this node last heard from it. */
  leaderLastLogIndex: number;
  /** How many of the leader's entries this node hasn't applied. */
  behind: number;
  /** Time since this node last heard from the leader: null if it never did, 0 on the leader. */
  silentMs: number | null;
}

/** Measures how far behind a node is, as far as it can tell. An isolated node doesn't know what it's missing. */
export function measureLag({ state, log, keyValues }: Replica): Lag {
  const leads = state.role === 'leader';
  const leaderLastLogIndex = leads ? log.lastIndex : state.leaderLastLogIndex;
  const silentMs = state.leaderHeardAt === null ? null : Math.round(performance.now() - state.leaderHeardAt);
  const { commitIndex } = keyValues;
  return {
    id: state.nodeId,
    role: state.role,
    lastLogIndex: log.lastIndex,
    commitIndex,
    appliedIndex: commitIndex,
    leaderLastLogIndex,
    behind: Math.max(0, leaderLastLogIndex - commitIndex),
    silentMs: leads ? 0 : silentMs,
  };
}
