// Adapts node:http to handlers that take a Request and return a Response, as in the Fetch standard.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { env } from './env.ts';

export type Fields = Record<string, unknown>;
type Handler = (request: Request) => Response | Promise<Response>;
type Routes = Record<string, Record<string, Handler>>;

const MALFORMED =
  'HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n{"error":"bad_request","message":"The request is malformed."}';
const MAX_BODY_BYTES = 1024 * 1024;
const MAX_DEPTH = 500;
const GRACE_MS = 1500;

/** An error response. Code that's deep inside a handler can throw it instead of returning it. */
export function problem(status: number, error: string, message: string, extra: Fields = {}): Response {
  return Response.json({ error, message, ...extra }, { status });
}

export function badField(name: string, expected: string): never {
  throw problem(400, 'bad_request', `"${name}" must be ${expected}.`);
}

export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function text(body: Fields, name: string): string {
  const value = body[name];
  return typeof value === 'string' && value !== '' ? value : badField(name, 'a non-empty string');
}

export function present(body: Fields, name: string): unknown {
  return name in body ? body[name] : badField(name, 'present');
}

export function number(body: unknown, name: string, min = -Infinity): number {
  const value = isObject(body) ? body[name] : undefined;
  if (typeof value !== 'number' || !Number.isFinite(value)) return badField(name, 'a number');
  return value >= min ? value : badField(name, `at least ${min}`);
}

/** JSON.parse accepts any depth, but JSON.stringify would overflow the stack later. */
function fits(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return levels > 0 && Object.values(value).every((child) => fits(child, levels - 1));
}

export async function fields(request: Request): Promise<Fields> {
  const body: unknown = await request.json().catch(() => undefined);
  if (body === undefined) throw problem(400, 'bad_json', "The body isn't JSON.");
  if (!fits(body, MAX_DEPTH)) throw problem(400, 'bad_json', 'The body is nested too deeply.');
  return isObject(body) ? body : badField('body', 'an object');
}

/** Reads even an oversized body to its end, so that the client is still there for the 413. */
async function readBody(incoming: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of incoming as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size <= MAX_BODY_BYTES) chunks.push(chunk);
  }
  if (size > MAX_BODY_BYTES) throw problem(413, 'too_large', 'The body is over 1 MiB.');
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks));
  } catch {
    throw problem(400, 'bad_json', "The body isn't UTF-8.");
  }
}

async function route(routes: Routes, incoming: IncomingMessage): Promise<Response> {
  const { method = 'GET', url = '/', headers } = incoming;
  if ((headers['x-cluster-id'] ?? env.cluster) !== env.cluster) {
    return problem(421, 'wrong_cluster', 'This node belongs to another cluster.');
  }
  const path = url.replace(/\?.*/, '');
  const methods = Object.hasOwn(routes, path) ? routes[path] : undefined;
  if (!methods) return problem(404, 'not_found', "There's nothing at this path.");
  const handler = methods[method];
  if (!handler) {
    const response = problem(405, 'method_not_allowed', `This path doesn't support ${method}.`);
    response.headers.set('Allow', Object.keys(methods).join(', '));
    return response;
  }
  const body = method === 'GET' ? null : await readBody(incoming);
  return handler(new Request(`http://localhost${path}`, { method, body }));
}

function recover(thrown: unknown): Response {
  return thrown instanceof Response ? thrown : problem(500, 'internal', String(thrown));
}

async function write(response: Response, outgoing: ServerResponse): Promise<void> {
  const body = Buffer.from(await response.arrayBuffer());
  outgoing.writeHead(response.status, {
    ...Object.fromEntries(response.headers),
    'content-length': body.length,
  });
  outgoing.end(body);
}

export function serve(routes: Routes): void {
  const server = createServer(async (incoming, outgoing) => {
    const response = await route(routes, incoming).catch(recover);
    // An idle keep-alive connection would hold up the shutdown.
    if (!server.listening) response.headers.set('Connection', 'close');
    await write(response, outgoing);
  });
  const stop = () => {
    server.close(() => process.exit(0));
    setTimeout(() => process.exit(0), GRACE_MS);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
  // Node's own response to malformed HTTP has no body, but every error has to have one.
  server.on('clientError', (_error, socket) => socket.end(MALFORMED, () => socket.destroy()));
  server.listen(env.port, env.host);
}
