import { below, oneOf, type RandomSource, shuffled } from '../shared/rng.ts';

/** The nodes' settings, ms. */
export const TIMES = { heartbeatMs: 100, electionMinMs: 300, electionMaxMs: 600, requestTimeoutMs: 1200 };

/** Long enough for an election or two, ms. */
export const LONG_MS = 3 * TIMES.electionMaxMs;

const FAULTS = ['kill', 'restart', 'isolate', 'partition', 'cut'] as const;

export type Mix = ReturnType<typeof chooseMix>;

/**
 * Each run has its own mix, and leaves some faults out, because one kind can hide the bugs that another would show.
 * See Groce et al., "Swarm Testing" (2012). Numbers below 1 are probabilities.
 */
export function chooseMix(rng: RandomSource) {
  // Indexes and terms should also pass from 9 to 10, and from 99 to 100.
  const logLength = oneOf(rng, [0, 0, 3, 3, 7, 7, 8, 9, 98]);
  const rpcTimeoutMs = oneOf(rng, [TIMES.electionMinMs, TIMES.electionMinMs, 2 * LONG_MS]);
  const minority = rpcTimeoutMs < LONG_MS ? oneOf(rng, ['dead', 'cut off', 'cut off']) : 'dead';
  const mix = {
    size: oneOf(rng, [2, 3, 3, 3, 3, 4, 4, 5, 5]),
    logLength,
    firstTerm: oneOf(rng, [1, 6]),
    /** Clients and faults take this many turns, about one for each heartbeat. */
    turns: logLength > 9 ? 6 : 50,
    maxEntries: oneOf(rng, [1, 2, 3, 64]),
    rpcTimeoutMs,
    latencyMs: oneOf(rng, [2, 10, 50]),
    losses: oneOf(rng, [0, 0, 0.05, 0.25]),
    delays: oneOf(rng, [0, 0.05, 0.3]),
    /** If a request for a vote is slow, several nodes become candidates in the same term. */
    slowVotes: oneOf(rng, [0, 0, 0.8]),
    /** Of a response that arrives only when its receiver has a new role or term. */
    holds: oneOf(rng, [0, 0.2]),
    duplicates: oneOf(rng, [0, 0.3]),
    slowSyncs: oneOf(rng, [0, 0.1, 0.5]),
    writes: oneOf(rng, [0.05, 0.3, 0.5]),
    reads: oneOf(rng, [0.05, 0.3]),
    faults: shuffled(rng, FAULTS).slice(below(rng, FAULTS.length)),
    longestFaultMs: oneOf(rng, [LONG_MS, LONG_MS, 3 * LONG_MS]),
    randomFaults: oneOf(rng, [0.05, 0.15]),
    aimedFaults: oneOf(rng, [0, 0.3, 0.6]),
    /** Whether each new leader soon ends up in a minority, and earlier leaders are the likeliest to follow it. */
    hasComebacks: false,
    /** What becomes of the minority in the end. A dead node refuses connections at once, but the others are silent. */
    minority,
    /** How long the last leader has to stay, ms. */
    quietMs: minority === 'dead' ? 0 : oneOf(rng, [0, LONG_MS]),
  };
  if (logLength > 9 || rng.random() > 0.35) return mix;
  // Other faults would keep a node from leading twice with the same memory.
  const few = {
    losses: 0,
    delays: 0,
    randomFaults: 0,
    aimedFaults: 0,
    slowVotes: 0,
    minority: 'dead',
    quietMs: 0,
  };
  return {
    ...mix,
    ...few,
    hasComebacks: true,
    size: oneOf(rng, [3, 5, 5]),
    writes: 0.5,
    maxEntries: 64,
    rpcTimeoutMs: 2 * LONG_MS,
  };
}
