import {
  createServer,
  request as httpRequest,
  type IncomingMessage,
  type Server,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { memberAddress } from './etcd.ts';

/** The paths of requests between members. All other requests are for the API. */
const PEER_PATHS = /^\/(raft|members|version)/;

/**
 * The proxy that etcd uses to reach its peers. It forwards requests to the URLs in PEERS, and so through the
 * proxy. It refuses streams, so that etcd sends each Raft message as a separate request that the proxy can
 * lose, delay, and record.
 * @param timeoutMs how long a peer may take to respond
 */
export function peerProxy(peers: ReadonlyMap<string, string>, timeoutMs: number): Server {
  const byAddress = new Map([...peers].map(([node, url]) => [memberAddress(node), url]));
  return createServer((request, response) => {
    const { hostname, pathname, search } = new URL(request.url ?? '', 'http://nobody');
    const peer = byAddress.get(hostname);
    if (peer === undefined || pathname.startsWith('/raft/stream')) response.writeHead(503).end();
    else pass(request, response, new URL(pathname + search, peer), timeoutMs);
  });
}

/** Listens on the node's port, and passes each request to the API or to etcd's peer port. */
export function switchboard(origins: { api: string; peer: string }): Server {
  return createServer((request, response) => {
    const origin = PEER_PATHS.test(request.url ?? '') ? origins.peer : origins.api;
    pass(request, response, new URL(request.url ?? '/', origin));
  });
}

/** Resolves with the port once the server is listening. */
export function portOf(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port));
  });
}

/**
 * Passes on a request and its response unchanged. If there's no response, it breaks the connection rather than
 * returning an error.
 */
function pass(request: IncomingMessage, response: ServerResponse, target: URL, timeoutMs?: number): void {
  const { method, headers } = request;
  const onward = httpRequest(target, {
    method,
    headers: { ...headers, host: target.host },
    agent: false,
    ...(timeoutMs !== undefined && { signal: AbortSignal.timeout(timeoutMs) }),
  });
  const broken = () => request.socket.destroy();
  onward.on('error', broken);
  onward.on('response', (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    answer.on('error', broken);
    answer.pipe(response);
  });
  request.on('error', () => onward.destroy());
  request.pipe(onward);
}
