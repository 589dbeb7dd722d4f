// The HTTP that all nodes have in common: routes, errors, requests to peers, and stopping.

import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import { node } from './env.ts';
import { type Fields, isObject, isWritable } from './json.ts';

export const MIB = 1024 * 1024;
const STOP_GRACE_MS = 1200;

type Headers = Record<string, string>;
export type Reply = { status: number; body: string; headers?: Headers };
export type Call = { req: IncomingMessage; name: string; query: URLSearchParams; body: Buffer };
/** If the path has a group, the handler gets it, decoded, as `name`. */
export type Route = [
  path: RegExp,
  methods: Record<string, (call: Call) => Reply | Promise<Reply>>,
  maxBytes?: number,
];

export class HttpError extends Error {
  readonly reply: Reply;

  constructor(status: number, error: string, message: string, fields: Fields = {}, headers: Headers = {}) {
    super(message);
    const retry: Headers = status === 503 ? { 'retry-after': '1' } : {};
    this.reply = { ...json({ error, message, ...fields }, status), headers: { ...retry, ...headers } };
  }
}

export function json(body: unknown, status = 200): Reply {
  return { status, body: JSON.stringify(body) };
}

export function demand(condition: unknown, field: string, expected: string): asserts condition {
  if (!condition) throw new HttpError(400, 'bad_request', `"${field}" must be ${expected}.`);
}

export function fieldsOf(call: Call, levels = 200): Fields {
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(call.body));
  } catch {
    throw new HttpError(400, 'bad_json', "The body isn't JSON.");
  }
  if (!isWritable(value, levels))
    throw new HttpError(400, 'bad_json', 'The JSON is too deep, or a number too large.');
  demand(isObject(value), 'body', 'an object');
  return value;
}

export function countParam(call: Call, name: string): number | undefined {
  const raw = call.query.get(name);
  demand(raw === null || /^\d+$/.test(raw), name, 'a whole number');
  return raw === null ? undefined : Number(raw);
}

/** Splits by hand, because `new URL` would resolve a name like ".." away. */
export function targetOf(req: IncomingMessage): { path: string; query: URLSearchParams } {
  const [path = '', ...rest] = (req.url ?? '').split('?');
  return { path, query: new URLSearchParams(rest.join('?')) };
}

export function isForeign(req: IncomingMessage): boolean {
  return (req.headers['x-cluster-id'] ?? node.clusterId) !== node.clusterId;
}

function decodeName(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    throw new HttpError(400, 'bad_request', 'The name in the path must be percent-encoded UTF-8.');
  }
}

/** Reads to the end even past the limit, so that the sender isn't cut off before it can see the 413. */
async function readBody(stream: IncomingMessage, maxBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size <= maxBytes) chunks.push(chunk);
  }
  if (size > maxBytes) throw new HttpError(413, 'too_large', `The body is over ${maxBytes} bytes.`);
  return Buffer.concat(chunks);
}

async function dispatch(routes: Route[], req: IncomingMessage): Promise<Reply> {
  if (isForeign(req)) throw new HttpError(421, 'wrong_cluster', 'This node is in another cluster.');
  const { path, query } = targetOf(req);
  const route = routes.find(([pattern]) => pattern.test(path));
  if (!route) throw new HttpError(404, 'not_found', "There's nothing at this path.");
  const [pattern, methods, maxBytes = MIB] = route;
  const handler = methods[req.method ?? ''];
  const allow = Object.keys(methods).join(', ');
  if (!handler) throw new HttpError(405, 'method_not_allowed', `This path supports ${allow}.`, {}, { allow });
  const body = await readBody(req, maxBytes);
  return handler({ req, query, body, name: decodeName(pattern.exec(path)?.[1] ?? '') });
}

function explain(error: unknown): Reply {
  if (error instanceof HttpError) return error.reply;
  console.error(error);
  return new HttpError(500, 'internal', 'Something went wrong in this node.').reply;
}

function respond(res: ServerResponse, { status, body, headers }: Reply): void {
  if (res.headersSent) return;
  res.writeHead(status, {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(body),
    ...headers,
  });
  res.end(body);
}

/** Serves until SIGTERM or SIGINT. Requests that can't finish within the grace period get a 504. */
export function serve(routes: Route[], onStop?: () => Promise<unknown>): Server {
  const working = new Set<ServerResponse>();
  const server = createServer(async (req, res) => {
    working.add(res);
    res.on('close', () => working.delete(res));
    respond(res, await dispatch(routes, req).catch(explain));
  });
  const stop = async () => {
    server.close();
    setTimeout(() => {
      for (const res of working) respond(res, new HttpError(504, 'timeout', 'The node is stopping.').reply);
      setTimeout(() => process.exit(0), 100);
    }, STOP_GRACE_MS);
    await onStop?.();
    setInterval(() => working.size === 0 && process.exit(0), 10);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
  return server.listen(node.port, node.host);
}

type Outgoing = { method: string; path: string; body: string | Buffer; headers?: Headers };

/** Resolves to undefined if no complete response arrives in time. */
export function askPeer(peer: string, outgoing: Outgoing, timeoutMs: number): Promise<Reply | undefined> {
  const url = node.peers.get(peer) as URL;
  const path = url.pathname.replace(/\/$/, '') + outgoing.path;
  const headers = {
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(outgoing.body),
    'x-cluster-id': node.clusterId,
    'x-message-id': randomUUID(),
    'x-message-from': node.id,
    ...outgoing.headers,
  };
  return new Promise<Reply>((resolve, reject) => {
    const req = request(url, {
      method: outgoing.method,
      path,
      headers,
      signal: AbortSignal.timeout(timeoutMs),
    });
    req.on('response', (res) => readReply(res).then(resolve, reject));
    req.on('error', reject).end(outgoing.body);
  }).catch(() => undefined);
}

async function readReply(res: IncomingMessage): Promise<Reply> {
  const body = (await readBody(res, Number.POSITIVE_INFINITY)).toString();
  const retryAfter = res.headers['retry-after'];
  return { status: res.statusCode ?? 500, body, headers: retryAfter ? { 'retry-after': retryAfter } : {} };
}

/** Resolves to undefined unless the peer responds in time, with a 200 and a JSON object. */
export async function post(
  peer: string,
  path: string,
  body: unknown,
  timeoutMs: number,
): Promise<Fields | undefined> {
  const reply = await askPeer(peer, { method: 'POST', path, body: JSON.stringify(body) }, timeoutMs);
  try {
    const value: unknown = reply?.status === 200 && JSON.parse(reply.body);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}
