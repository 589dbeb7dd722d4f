import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { env } from './env.ts';
import { badField, Refusal } from './json.ts';

/** `id` is the pattern's capture group, if it has one. `gone` aborts when the client hangs up. */
export type Call = { id: string; query: URLSearchParams; raw: Buffer; gone: AbortSignal };
export type Answer = [status: number, body?: unknown];
export type Route = [method: string, pattern: RegExp, handler: (call: Call) => Answer | Promise<Answer>];

const MALFORMED =
  'HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n{"error":"bad_request","message":"The request is malformed."}';
const MIB = 1024 * 1024;
const REPORT = /\/(complete|fail|extend)$/;

/** Reads even an oversized body to its end, so that the client is still there for the 413. */
async function readBody(request: IncomingMessage, limit: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size <= limit) chunks.push(chunk);
  }
  if (size > limit) throw new Refusal(413, 'too_large', `The body is over ${limit / MIB} MiB.`);
  return Buffer.concat(chunks);
}

function decodeId(encoded = ''): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return badField('id', 'percent-encoded');
  }
}

function select(routes: Route[], path: string, method: string | undefined, response: ServerResponse): Route {
  const matches = routes.filter(([, pattern]) => pattern.test(path));
  if (matches.length === 0) throw new Refusal(404, 'not_found', "There's nothing at this path.");
  const route = matches.find(([allowed]) => allowed === method);
  if (route) return route;
  response.setHeader('Allow', matches.map(([allowed]) => allowed).join(', '));
  throw new Refusal(405, 'method_not_allowed', `This path doesn't support ${method}.`);
}

async function dispatch(
  routes: Route[],
  request: IncomingMessage,
  response: ServerResponse,
): Promise<Answer> {
  if ((request.headers['x-cluster-id'] ?? env.cluster) !== env.cluster) {
    throw new Refusal(421, 'wrong_cluster', 'This node belongs to another cluster.');
  }
  const connection = new AbortController();
  response.once('close', () => connection.abort());
  // The URL class would normalize a task named ".." out of the path.
  const [path = '', ...search] = (request.url ?? '').split('?');
  const [, pattern, handler] = select(routes, path, request.method, response);
  const raw = await readBody(request, REPORT.test(path) ? 8 * MIB : MIB);
  const query = new URLSearchParams(search.join('?'));
  return handler({ id: decodeId(pattern.exec(path)?.[1]), query, raw, gone: connection.signal });
}

function recover(thrown: unknown): Answer {
  if (thrown instanceof Refusal) return [thrown.status, { error: thrown.code, message: thrown.message }];
  return [500, { error: 'internal', message: String(thrown) }];
}

/** Resolves when `stopping` has aborted and the last request is finished. */
export function serve(routes: Route[], stopping: AbortSignal): Promise<void> {
  const server = createServer(async (request, response) => {
    const [status, body] = await dispatch(routes, request, response).catch(recover);
    response.statusCode = status;
    // An idle keep-alive connection would hold up the shutdown.
    if (stopping.aborted) response.setHeader('Connection', 'close');
    if (body !== undefined) response.setHeader('Content-Type', 'application/json');
    response.end(JSON.stringify(body));
  });
  // Node's own response to malformed HTTP has no body, but every error has to have one.
  server.on('clientError', (_error, socket) => socket.end(MALFORMED, () => socket.destroy()));
  server.listen(env.port, env.host);
  return new Promise((resolve) => stopping.addEventListener('abort', () => server.close(() => resolve())));
}
