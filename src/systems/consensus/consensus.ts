import { clientSummary } from '../key-value.ts';
import { isHeartbeat, isRefused, peerSummary } from '../replicated-log.ts';
import type { System } from '../system.ts';
import { RaftProbe, type RaftView, raftTable } from './logs.ts';

/** The session whose checks keep reading the nodes' logs. */
const LOG_SESSION = 9;

/** Sessions 8 to 10: Raft. */
export const consensus = {
  routineTopics: (session) => [
    'GET /health',
    'GET /status',
    'timeout POST /raft',
    ...(session === LOG_SESSION ? ['GET /log'] : []),
  ],
  isRoutine: isHeartbeat,
  deservesWords: isRefused,
  summarize: (message) => peerSummary(message) ?? clientSummary(message),
  probe: () => new RaftProbe(),
  table: raftTable,
} satisfies System<RaftView>;
