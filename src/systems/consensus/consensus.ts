import { logEndClaims } from '../claims.ts';
import { clientSummary } from '../key-value.ts';
import { hasExactly } from '../message.ts';
import { ROLES, roleWords } from '../probe.ts';
import { electionsIn, isHeartbeat, isRefused, peerSummary } from '../replicated-log.ts';
import type { System } from '../system.ts';
import { raftLogs, withDisks } from './logs.ts';
import { RaftProbe, type RaftView, raftTable } from './status.ts';
import { commitClaims, indexesOutOfOrder } from './violations.ts';

/** The session whose checks keep reading the nodes' logs. */
const LOG_SESSION = 9;

/** Sessions 8 to 10: Raft. */
export const consensus = {
  talks: () => true,
  roles: () => ROLES,
  routineTopics: (session) => [
    'GET /health',
    'GET /status',
    'timeout POST /raft',
    ...(session === LOG_SESSION ? ['GET /log'] : []),
  ],
  isRoutine: isHeartbeat,
  idleTraffic: ['POST /raft'],
  deservesWords: isRefused,
  summarize: (message) => peerSummary(message) ?? clientSummary(message),
  journals: ['raft.log'],
  isBookkeeping: (record) =>
    hasExactly(record, 'currentTerm', 'votedFor') ||
    hasExactly(record, 'cutFrom') ||
    (hasExactly(record, 'entry') && record.entry?.command === null),
  views: ['raft'],
  probe: () => new RaftProbe(),
  inspector(inside) {
    const probe = new RaftProbe();
    return { ...electionsIn(inside), poll: (cluster) => probe.poll(withDisks(cluster, inside)) };
  },
  safety: {
    chapters: {
      'one-leader': 'consensus/13-raft-leader-election.md#one-vote-a-term',
      'one-entry': 'consensus/14-log-replication.md#when-is-an-entry-committed',
      'commit-in-log': 'consensus/14-log-replication.md#when-is-an-entry-committed',
    },
    commits: (view) => [...commitClaims(view), ...view.nodes.flatMap(logEndClaims)],
  },
  violations: indexesOutOfOrder,
  table: raftTable,
  nodeWords: (_, node, { state }) => (state.length > 0 ? state : roleWords(node)),
  logs: raftLogs,
  diagramMs: 1_200,
} satisfies System<RaftView>;
