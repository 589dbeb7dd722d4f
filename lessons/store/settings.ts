/** As short as possible, but on a busy machine, a late heartbeat must not start an election. */
export const ELECTION_MAX_MS = 800;

/** Three nodes that elect and replicate. */
export const withElections = {
  settings: {
    HEARTBEAT_MS: '80',
    ELECTION_MIN_MS: '400',
    ELECTION_MAX_MS: String(ELECTION_MAX_MS),
    RPC_TIMEOUT_MS: '300',
    REQUEST_TIMEOUT_MS: '1200',
  },
  timeLimits: ['ELECTION_MIN_MS', 'ELECTION_MAX_MS', 'RPC_TIMEOUT_MS', 'REQUEST_TIMEOUT_MS'],
} as const;

/**
 * Election timeouts that vary widely, so that a replaced leader may go on believing for a long time that it
 * leads.
 */
export const longBelief = {
  ...withElections.settings,
  ELECTION_MIN_MS: '300',
  ELECTION_MAX_MS: '1800',
} as const;

/** A node that wins elections because the checker plays the voters, and that waits long for their responses. */
export const campaigning = {
  settings: {
    ...withElections.settings,
    ELECTION_MIN_MS: '700',
    RPC_TIMEOUT_MS: '8000',
    REQUEST_TIMEOUT_MS: '8000',
  },
  timeLimits: withElections.timeLimits,
} as const;

/** For bad days: few heartbeats, so that faults have more time to affect clients. */
export const underNemesis = {
  settings: { ...withElections.settings, HEARTBEAT_MS: '130' },
  timeLimits: withElections.timeLimits,
} as const;
