import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { CLUSTER_ID, HOST, ID, PORT } from './settings.ts';

export type Fields = Record<string, unknown>;
export type Reply = { status: number; body: unknown; headers?: Record<string, string> };

const MAX_DEPTH = 400;
const unanswered = new Set<ServerResponse>();

export const ok = (body: unknown): Reply => ({ status: 200, body });
export const isFields = (x: unknown): x is Fields => typeof x === 'object' && x !== null && !Array.isArray(x);
export const isCount = (x: unknown): x is number => Number.isSafeInteger(x) && Number(x) >= 0;

export function failure(status: number, error: string, message: string, more: Fields = {}): Reply {
  return { status, body: { error, message, ...more }, headers: status === 503 ? { 'retry-after': '1' } : {} };
}

/** Ends the request from any depth: the server sends a thrown reply as it is. */
export function refuse(status: number, error: string, message: string): never {
  throw failure(status, error, message);
}

export function demand(condition: unknown, message: string): asserts condition {
  if (!condition) refuse(400, 'bad_request', message);
}

export function allow(request: IncomingMessage, ...methods: string[]): void {
  if (methods.includes(request.method ?? '')) return;
  const list = methods.join(', ');
  throw { ...failure(405, 'method_not_allowed', `This path supports ${list}.`), headers: { allow: list } };
}

export function peerHeaders(): Record<string, string> {
  return { 'x-cluster-id': CLUSTER_ID, 'x-message-id': randomUUID(), 'x-message-from': ID };
}

function deeperThan(levels: number, x: unknown): boolean {
  if (typeof x !== 'object' || x === null) return false;
  return levels === 0 || Object.values(x).some((child) => deeperThan(levels - 1, child));
}

function parse(bytes: Buffer): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    refuse(400, 'bad_json', "The body isn't JSON.");
  }
}

export async function readBody(request: IncomingMessage, limit = 2 ** 20): Promise<Fields> {
  const chunks: Buffer[] = [];
  let size = 0;
  // Read to the end even past the limit, or the client might see a reset instead of the 413.
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= limit) chunks.push(chunk);
  }
  if (size > limit) refuse(413, 'too_large', `The body is longer than ${limit} bytes.`);
  const body = parse(Buffer.concat(chunks));
  demand(!deeperThan(MAX_DEPTH, body), 'The body is nested too deeply.');
  demand(isFields(body), 'The body must be an object.');
  return body;
}

export async function readValue(request: IncomingMessage): Promise<unknown> {
  const { value } = await readBody(request);
  demand(value !== undefined, '"value" is missing.');
  // The value has to fit into the messages between nodes, which add a few levels.
  demand(!deeperThan(MAX_DEPTH - 10, value), '"value" is nested too deeply.');
  return value;
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    refuse(400, 'bad_request', "The key isn't percent-encoded UTF-8.");
  }
}

export function parseKey(segment: string): string {
  const key = decode(segment);
  demand(key !== '' && Buffer.byteLength(key) <= 256, 'The key must be 1 to 256 bytes long.');
  if (key === 'health' || key.startsWith('_'))
    refuse(400, 'reserved_key', 'This name is reserved for the store.');
  return key;
}

function send(response: ServerResponse, { status, body, headers }: Reply): void {
  if (!unanswered.delete(response)) return;
  response.writeHead(status, { 'content-type': 'application/json', ...headers });
  response.end(JSON.stringify(body));
}

function toReply(thrown: unknown): Reply {
  if (!(thrown instanceof Error)) return thrown as Reply;
  console.error(thrown);
  return failure(500, 'internal', thrown.message);
}

function leave(): void {
  for (const response of unanswered) send(response, failure(504, 'timeout', 'The node is stopping.'));
  // The last responses need a moment to get out.
  setTimeout(() => process.exit(0), 50);
}

export function serve(route: (request: IncomingMessage) => Promise<Reply>): void {
  const server = createServer(async (request, response) => {
    unanswered.add(response);
    const foreign = (request.headers['x-cluster-id'] ?? CLUSTER_ID) !== CLUSTER_ID;
    if (foreign) send(response, failure(421, 'wrong_cluster', 'This node belongs to another cluster.'));
    else send(response, await route(request).catch(toReply));
  });
  const stop = () => {
    server.close();
    setInterval(() => unanswered.size === 0 && leave(), 20);
    setTimeout(leave, 1500);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
  server.listen(PORT, HOST);
}
