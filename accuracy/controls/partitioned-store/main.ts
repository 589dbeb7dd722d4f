// A control for session 3, written from the contract alone.
//
// Style: plain functions over module-level state, global fetch, and one snapshot file instead of a
// log. Any owner that gets a request serves it, and reads repair nothing. The messages
// between the nodes are its own design: nodes pull what they lack, and every message carries the ring.
import type { IncomingMessage } from 'node:http';
import {
  allow,
  demand,
  ok,
  parseKey,
  type Reply,
  readBody,
  readValue,
  refuse,
  serve,
} from '../store-shared/http.ts';
import { forward, read, write } from './client.ts';
import { changeRing, receive, reconcile } from './peers.ts';
import { isNodeList, owners, points } from './ring.ts';
import { ID, RECONCILE_MS, REPLICAS, VNODES } from './settings.ts';
import { entries, state } from './state.ts';

// Whole shares of the data travel in one message.
const PEER_BODY_LIMIT = 2 ** 28;

const views = new Map<string, () => unknown>([
  ['health', () => ({ id: ID, status: 'ok', role: 'node', uptimeMs: Math.round(process.uptime() * 1000) })],
  ['_ring', () => ({ ...state.ring, vnodes: VNODES, replicas: REPLICAS, points: points(state.ring) })],
  ['_local', () => [...entries.values()].filter((entry) => !entry.deleted)],
  ['_conflicts', () => state.conflicts],
]);

async function putRing(request: IncomingMessage): Promise<Reply> {
  const { nodes } = await readBody(request);
  demand(isNodeList(nodes), '"nodes" must be a non-empty list of known nodes.');
  return ok(await changeRing([...new Set(nodes)].sort()));
}

async function routeTopLevel(request: IncomingMessage, name: string): Promise<Reply> {
  const view = views.get(name);
  if (view && request.method === 'GET') return ok(view());
  if (name === '_ring') {
    allow(request, 'GET', 'PUT');
    return putRing(request);
  }
  if (view && request.method !== 'PUT' && request.method !== 'DELETE') allow(request, 'GET');
  allow(request, 'GET', 'PUT', 'DELETE');
  const key = parseKey(name);
  const value = request.method === 'PUT' ? await readValue(request) : undefined;
  if (!owners(state.ring, key).includes(ID)) return forward(request, key, value);
  return request.method === 'GET' ? read(key) : write(key, value);
}

async function route(request: IncomingMessage): Promise<Reply> {
  const [, name = '', argument, extra] = (request.url ?? '').replace(/\?.*/, '').split('/');
  if (argument === undefined) return routeTopLevel(request, name);
  if (name === '_owner' && extra === undefined) {
    allow(request, 'GET');
    const key = parseKey(argument);
    return ok({ key, owners: owners(state.ring, key) });
  }
  if (name === '_peer' && extra === undefined) {
    allow(request, 'POST');
    return ok(await receive(argument, await readBody(request, PEER_BODY_LIMIT)));
  }
  refuse(404, 'not_found', "There's nothing at this path.");
}

serve(route);
setInterval(reconcile, RECONCILE_MS);
