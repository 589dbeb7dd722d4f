// A control for sessions 6 and 7: a chat server written from the published contract alone.
//
// Style: plain objects that call each other. Every room has a feed with its whole history in memory, either the
// sequencer's original or a mirror of it, so joining works the same on every server. Presence isn't tracked event by
// event: a room compares who is there now with who it announced last.

import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { node } from '../shared/env.ts';
import { HttpError, isForeign, json, type Reply, type Route, serve, targetOf } from '../shared/http.ts';
import { Client } from './client.ts';
import { openHub } from './hub.ts';
import { isName } from './model.ts';
import { pageRoutes } from './page.ts';
import { roomRoutes } from './routes.ts';
import { settings } from './settings.ts';

const hub = await openHub();
const clients = new Set<Client>();
const sockets = new WebSocketServer({ noServer: true, maxPayload: 64 * 1024 });
const startedAt = performance.now();

function health(): Reply {
  const connections = [...clients].filter((client) => !client.gone).length;
  const uptimeMs = Math.round(performance.now() - startedAt);
  return json({ id: node.id, status: 'ok', role: 'server', uptimeMs, connections });
}

function upgradeRequired(): never {
  throw new HttpError(426, 'upgrade_required', 'This path is for WebSockets.', {}, { upgrade: 'websocket' });
}

function upgrade(req: IncomingMessage, stream: Duplex, head: Buffer): void {
  const { path, query } = targetOf(req);
  if (isForeign(req)) refuse(stream, 421);
  else if (path !== '/ws') refuse(stream, 404);
  else sockets.handleUpgrade(req, stream, head, (socket) => admit(socket, query.get('userId')));
}

function refuse(stream: Duplex, status: number): void {
  stream.on('error', () => stream.destroy());
  stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}

function admit(socket: WebSocket, userId: string | null): void {
  if (!isName(userId)) {
    socket.on('error', () => socket.terminate()).close(1008);
    return;
  }
  const client = new Client(hub, socket, userId);
  clients.add(client);
  socket.on('close', () => clients.delete(client));
}

function heartbeat(): void {
  for (const client of clients) {
    if (performance.now() - client.lastPingAt > settings.presenceTimeoutMs) client.close(4001);
  }
  void hub.report();
}

async function stop(): Promise<void> {
  await Promise.all([...clients].map((client) => client.stop()));
  await hub.report();
}

const routes: Route[] = [
  [/^\/health$/, { GET: health }],
  [/^\/ws$/, { GET: upgradeRequired }],
  ...pageRoutes,
  ...roomRoutes(hub),
];

serve(routes, stop).on('upgrade', upgrade);
heartbeat();
setInterval(heartbeat, settings.heartbeatMs);
setInterval(() => hub.renewSubscriptions(), settings.subscribeMs);
