import type { CheckContext } from '../../src/verify/authoring.ts';

const ELECTION_MIN_MS = 300;
/** As short as possible, but on a busy machine, a late heartbeat must not start an election. */
export const ELECTION_MAX_MS = 600;

/** Raft depends on how these relate to each other, so on a busy machine, they all grow together. */
export const TIME_LIMITS = [
  'HEARTBEAT_MS',
  'ELECTION_MIN_MS',
  'ELECTION_MAX_MS',
  'RPC_TIMEOUT_MS',
  'REQUEST_TIMEOUT_MS',
];

/** Three nodes that elect a leader. */
export const withElections = {
  settings: {
    HEARTBEAT_MS: '60',
    ELECTION_MIN_MS: String(ELECTION_MIN_MS),
    ELECTION_MAX_MS: String(ELECTION_MAX_MS),
    // Even a node that asks its peers one after another must get to the second one within an election timeout.
    RPC_TIMEOUT_MS: '200',
    REQUEST_TIMEOUT_MS: '700',
  },
  timeLimits: TIME_LIMITS,
} as const;

export const CAMPAIGNING_MIN_MS = 250;
export const CAMPAIGNING_MAX_MS = 500;

/** A node that starts elections. The checker plays the voters, and can take its time. */
export const campaigning = {
  ...withElections.settings,
  HEARTBEAT_MS: '50',
  ELECTION_MIN_MS: String(CAMPAIGNING_MIN_MS),
  ELECTION_MAX_MS: String(CAMPAIGNING_MAX_MS),
  RPC_TIMEOUT_MS: '8000',
} as const;

/** For bad days: few heartbeats and small messages, so that faults have more time to affect clients. */
export const underNemesis = {
  ...withElections.settings,
  HEARTBEAT_MS: '100',
  MAX_ENTRIES_PER_APPEND: '3',
} as const;

/** The longest election timeout that the nodes really have, ms. */
export function electionMaxOf(context: CheckContext): number {
  return Number(context.settings.ELECTION_MAX_MS);
}
