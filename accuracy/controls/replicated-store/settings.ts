import { whole } from '../store-shared/settings.ts';

export * from '../store-shared/settings.ts';

export const HEARTBEAT_MS = whole('HEARTBEAT_MS', 100);
export const ELECTION_MIN_MS = whole('ELECTION_MIN_MS', 500);
export const ELECTION_MAX_MS = whole('ELECTION_MAX_MS', 1000, ELECTION_MIN_MS);
export const RPC_TIMEOUT_MS = whole('RPC_TIMEOUT_MS', 500);
export const REQUEST_TIMEOUT_MS = whole('REQUEST_TIMEOUT_MS', 2000);
export const SESSION_WAIT_MS = whole('SESSION_WAIT_MS', 300);

// This node never records the time of day, but a malformed setting still has to stop it.
whole('CLOCK_SKEW_MS', 0, Number.MIN_SAFE_INTEGER);
