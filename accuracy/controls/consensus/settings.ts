import { refuse, whole } from '../shared/env.ts';

export const settings = {
  heartbeatMs: whole('HEARTBEAT_MS', 100),
  electionMinMs: whole('ELECTION_MIN_MS', 500),
  electionMaxMs: whole('ELECTION_MAX_MS', 1000),
  rpcTimeoutMs: whole('RPC_TIMEOUT_MS', 500),
  requestTimeoutMs: whole('REQUEST_TIMEOUT_MS', 2000),
  maxEntriesPerAppend: whole('MAX_ENTRIES_PER_APPEND', 64),
};

if (settings.electionMaxMs < settings.electionMinMs) refuse('ELECTION_MAX_MS', 'at least ELECTION_MIN_MS');
