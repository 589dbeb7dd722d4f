import { changeWords, clientSummary, type Held } from '../key-value.ts';
import { hasExactly, lastSegment, type ParsedMessage, resultWords, type Summary, words } from '../message.ts';
import { ROLES, roleWords } from '../probe.ts';
import { isHeartbeat, isRefused, peerSummary } from '../replicated-log.ts';
import type { System } from '../system.ts';
import { replicasInspector, ringInspector } from './disk.ts';
import { commitClaims, ReplicasProbe, type ReplicasView, replicasTable } from './replicas.ts';
import { keyRing, type RingNode, RingProbe, type RingView, ringTable } from './ring.ts';

/** From this session on, the store has a leader and replicas. */
const REPLICATED_SINCE = 4;

/** From this session on, the store's nodes respond to `GET /_lag`. */
const LAG_SINCE = 5;

/** Requests of nodes that keep comparing their data. */
const COMPARING = /^\/_replica\/(sums|stamps)/;

/** Sessions 3 to 5: a key-value store, first partitioned over a ring, and then replicated by a leader. */
export const store = {
  talks: () => true,
  roles: (session) => (session < REPLICATED_SINCE ? [] : ROLES),
  routineTopics: (session) =>
    session < REPLICATED_SINCE ? [] : ['GET /health', 'Heartbeat', 'timeout POST /_rpc'],
  isRoutine: (message) => isHeartbeat(message) || COMPARING.test(message.path),
  idleTraffic: ['POST /_rpc', 'POST /_replica/sums', 'POST /_replica/stamps'],
  deservesWords: isRefused,
  summarize(message) {
    if (message.path.startsWith('/_replica/')) return replicaSummary(message);
    if (message.path === '/_ring') return ringSummary(message);
    return peerSummary(message) ?? clientSummary(message);
  },
  journals: ['store.log', 'replication.log'],
  isBookkeeping: (record) =>
    hasExactly(record, 'term', 'votedFor') ||
    hasExactly(record, 'commitIndex') ||
    hasExactly(record, 'cutFrom') ||
    (hasExactly(record, 'entry') && record.entry?.key === null),
  views: ['ring', 'replicas'],
  probe: (session) => (session < REPLICATED_SINCE ? new RingProbe() : replicasProbe(session)),
  inspector: (inside) =>
    inside.session < REPLICATED_SINCE
      ? ringInspector(inside)
      : replicasInspector(inside, () => replicasProbe(inside.session)),
  safety: {
    chapters: {
      'one-leader': 'data-store/06-replication.md#who-next',
      'one-entry': 'data-store/06-replication.md#when-may-i-say-done',
      'commit-in-log': 'data-store/06-replication.md#when-may-i-say-done',
    },
    // On a ring, a copy may be behind, or in conflict with another.
    commits: (view) => (view.kind === 'replicas' ? commitClaims(view) : []),
  },
  table: (view, violations) => (view.kind === 'ring' ? ringTable(view) : replicasTable(view, violations)),
  nodeWords(view, node, { state }) {
    const isNode = ({ name }: { name: string }) => name === node.name;
    if (view.kind === 'ring') return [...state, ...view.nodes.filter(isNode).flatMap(heldLines)];
    const held = view.nodes.find(isNode)?.held;
    const value = held?.length === 1 ? [changeWords(held[0])] : [];
    return [...value, ...(state.length > 0 ? state : roleWords(node))];
  },
  ring: (view) => (view.kind === 'ring' ? keyRing(view) : undefined),
  diagramMs: 1_200,
} satisfies System<RingView | ReplicasView>;

function replicasProbe(session: number): ReplicasProbe {
  return new ReplicasProbe(session >= LAG_SINCE);
}

/** A single value with its version, two keys, or how many there are. */
function heldLines({ keys, held }: RingNode): string[] {
  if (keys === undefined) return [];
  const first = held?.[0];
  if (!first || keys > 2) return [`${keys} keys`];
  return held.length === 1 ? [changeWords(first), `version ${first.version}`] : held.map(({ key }) => key);
}

/** What the nodes of session 3 say to each other: `POST /_replica/write`. */
function replicaSummary({ path, request, response }: ParsedMessage): Summary {
  const { key, entry, entries, step } = request;
  switch (lastSegment(path)) {
    case 'read':
      return {
        request: words`${key}?`,
        response: response.entry ? changeWords(response.entry) : 'nothing',
      };
    case 'write':
      return { request: changeWords(entry), response: 'stored' };
    case 'copy':
      return { request: (entries as Held[]).map(({ key }) => key).join(', '), response: 'stored' };
    case 'ring':
      return { request: words`ring: ${step}`, response: 'ok' };
    default:
      return { request: '', response: '' };
  }
}

/** `ring node1 node2`: how a client changes the ring. */
function ringSummary(message: ParsedMessage): Summary {
  const { nodes = [] } = message.request;
  return {
    request: `ring ${nodes.join(' ')}`,
    response: resultWords(message, words`${message.response.moved} moved`),
  };
}
