// A control for sessions 4 and 5, written from the contract alone.
//
// Style: plain functions over module-level state, and polling instead of events. A fixed tick checks
// the timeouts, and waiting requests check their own conditions. Everything durable goes into one
// journal with blocking writes, and requests to other nodes use node:http directly.
import type { IncomingMessage } from 'node:http';
import { allow, ok, parseKey, type Reply, readBody, refuse, serve } from '../store-shared/http.ts';
import { serveKey, wholeNumber } from './client.ts';
import { ballot, log } from './journal.ts';
import { checkTimeouts, heartbeat } from './leader.ts';
import { receive } from './messages.ts';
import { me, postponeElection } from './node.ts';
import { HEARTBEAT_MS, ID } from './settings.ts';

const TICK_MS = 10;
const RPC_BODY_LIMIT = 8 * 2 ** 20;

const progress = () => ({ id: ID, role: me.role, lastLogIndex: log.length, commitIndex: me.commitIndex });

function health() {
  const uptimeMs = Math.round(process.uptime() * 1000);
  return { ...progress(), status: 'ok', term: ballot.term, leader: me.leader, uptimeMs };
}

function lag() {
  const leading = me.role === 'leader';
  const leaderLastLogIndex = leading ? log.length : me.leaderLastLogIndex;
  const behind = Math.max(0, leaderLastLogIndex - me.commitIndex);
  const silentMs = me.heardAt === null ? null : Math.round(performance.now() - me.heardAt);
  return {
    ...progress(),
    appliedIndex: me.commitIndex,
    leaderLastLogIndex,
    behind,
    silentMs: leading ? 0 : silentMs,
  };
}

const views = new Map<string, (query: URLSearchParams) => unknown>([
  ['health', health],
  ['_lag', lag],
  ['_log', (query) => log.slice(Math.max(0, wholeNumber(query.get('from') ?? '1', '"from"') - 1))],
]);

async function route(request: IncomingMessage): Promise<Reply> {
  const [, name, search] = /^\/([^/?]*)(\?.*)?$/.exec(request.url ?? '') ?? [];
  if (name === undefined) refuse(404, 'not_found', "There's nothing at this path.");
  if (name === '_rpc') {
    allow(request, 'POST');
    return ok(receive(await readBody(request, RPC_BODY_LIMIT)));
  }
  const query = new URLSearchParams(search);
  const view = views.get(name);
  if (view && request.method === 'GET') return ok(view(query));
  if (view && request.method !== 'PUT' && request.method !== 'DELETE') allow(request, 'GET');
  allow(request, 'GET', 'PUT', 'DELETE');
  return serveKey(request, parseKey(name), query);
}

serve(route);
postponeElection();
setInterval(checkTimeouts, TICK_MS);
setInterval(heartbeat, HEARTBEAT_MS);
