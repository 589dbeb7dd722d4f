import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Config } from './config.ts';
import { HttpError } from './http-error.ts';
import { parseJson } from './json-body.ts';
import { describeRequest, type Trace } from './trace.ts';

export interface HttpRequest {
  method: string;
  /** Path and query as they arrived. */
  target: string;
  /** Values of the path's `:names`, decoded. */
  params: Record<string, string>;
  query: URLSearchParams;
  /** By lowercase name. */
  headers: Record<string, string | string[] | undefined>;
  /** Parsed JSON; undefined if the body was empty. */
  body: unknown;
  /** The body as it arrived. */
  rawBody: Buffer;
  /** Whether the client has hung up, so that a response wouldn't reach it. */
  clientGone(): boolean;
}

// @since 6
export interface Page {
  type: string;
  text: string;
}

// @end
export interface HttpAnswer {
  status: number;
  body?: unknown;
  // @since 6
  /** What a browser gets instead of JSON. */
  page?: Page;
  // @end
  headers?: Record<string, string>;
}

export interface Route {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** `/task/:id/complete` */
  path: string;
  /** Default: 1 MiB. */
  maxBodyBytes?: number;
  handle(request: HttpRequest): Promise<HttpAnswer> | HttpAnswer;
}

// @since 6
/** Takes over the connection of a client that wants to switch from HTTP to another protocol. */
export type Upgrade = (request: IncomingMessage, stream: Duplex, head: Buffer) => void;

// @end
const MAX_BODY_BYTES = 1024 * 1024;
/** After a 503, a client can try again in this many seconds. */
const RETRY_AFTER = '1';
/** How long a stopping server waits for requests in progress. */
const STOP_GRACE_MS = 1500;
/** Hosts that no website controls: IP addresses, names without dots, private domains, and codespaces. */
const PRIVATE_HOST = /^([\d.]+|\[[\da-f:.]+\]|[\w-]*|.+\.(localhost|internal|app\.github\.dev))$/;
const LOOPBACK = ['localhost', '127.0.0.1', '[::1]'];

/** Serves JSON over HTTP: finds the route, reads the body, and turns errors into responses. */
export class HttpServer {
  readonly #config: Config;
  readonly #trace: Trace;
  readonly #routes: Route[];
  readonly #server = createServer((request, response) => void this.#serve(request, response));

  // @since 6
  /** @param upgrade without it, the server speaks only HTTP */
  constructor(config: Config, trace: Trace, routes: Route[], upgrade?: Upgrade) {
    this.#config = config;
    this.#trace = trace;
    this.#routes = routes;
    if (!upgrade) return;
    this.#server.on('upgrade', (request, stream, head) => {
      if (isFromOtherSite(config, request.headers)) refuseUpgrade(stream, '403 Forbidden');
      else if (!isForCluster(config, request.headers)) refuseUpgrade(stream, '421 Misdirected Request');
      else upgrade(request, stream, head);
    });
  }
  // ~ constructor(config: Config, trace: Trace, routes: Route[]) {
  // ~   this.#config = config;
  // ~   this.#trace = trace;
  // ~   this.#routes = routes;
  // ~ }
  // @end

  /** Resolves with the port when the server accepts connections. Rejects if the port is taken. */
  start(): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen(this.#config.port, this.#config.host, () => {
        resolve((this.#server.address() as AddressInfo).port);
      });
    });
  }

  /** Stops accepting requests, and gives the ones in progress a moment to finish. */
  stop(): Promise<void> {
    const cutOff = setTimeout(() => this.#server.closeAllConnections(), STOP_GRACE_MS);
    return new Promise((resolve) => {
      this.#server.close(() => {
        clearTimeout(cutOff);
        resolve();
      });
    });
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let answer: HttpAnswer;
    try {
      answer = await this.#answer(request, response);
    } catch (error) {
      answer = errorAnswer(error, request, response);
    }
    if (response.destroyed) return;
    // @since 6
    const { type, text } = answer.page ?? jsonOf(answer.body);
    // ~ const text = answer.body === undefined ? '' : JSON.stringify(answer.body);
    // @end
    // A connection that stays open would hold up `stop`.
    if (!this.#server.listening) response.setHeader('Connection', 'close');
    if (answer.status === 503) response.setHeader('Retry-After', RETRY_AFTER);
    for (const [name, value] of Object.entries(answer.headers ?? {})) response.setHeader(name, value);
    // @since 6
    if (text !== '') response.setHeader('Content-Type', type);
    // ~ if (text !== '') response.setHeader('Content-Type', 'application/json; charset=utf-8');
    // @end
    if (answer.status !== 204) response.setHeader('Content-Length', Buffer.byteLength(text));
    response.writeHead(answer.status).end(text);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<HttpAnswer> {
    const { url: target = '/', headers } = request;
    const method = request.method ?? '';
    const [path = '/', search = ''] = target.split('?', 2);
    const found = this.#routes.flatMap((route) => {
      const params = matchPath(route.path, path);
      return params ? [{ route, params }] : [];
    });
    const match = found.find(({ route }) => route.method === (method === 'HEAD' ? 'GET' : method));
    const rawBody = await readBody(request, match?.route.maxBodyBytes ?? MAX_BODY_BYTES);
    if (isFromOtherSite(this.#config, headers)) {
      const message = `${headers.origin ?? headers.host} could be a website. Use localhost, or this node's IP address.`;
      throw new HttpError(403, 'foreign_origin', message);
    }
    const isTraced = this.#config.tracesClients && headers['x-message-from'] === undefined;
    if (isTraced) this.#trace.client(`${method} ${target}`, rawBody.toString());
    if (!isForCluster(this.#config, headers)) {
      throw new HttpError(421, 'wrong_cluster', `This node is not in cluster "${headers['x-cluster-id']}".`);
    }
    if (found.length === 0) throw new HttpError(404, 'not_found', `There's nothing at ${path}.`);
    if (match === undefined) {
      const methods = found.map(({ route }) => (route.method === 'GET' ? 'GET, HEAD' : route.method));
      const allowed = [...new Set(methods)].join(', ');
      response.setHeader('Allow', allowed);
      throw new HttpError(405, 'method_not_allowed', `${path} accepts ${allowed}, not ${method}.`);
    }
    const body = rawBody.length === 0 ? undefined : parseJson(rawBody);
    if (!isTraced) this.#traceArrival(request, path, body);
    const query = new URLSearchParams(search);
    const { params } = match;
    const clientGone = () => response.destroyed;
    return match.route.handle({ method, target, params, query, headers, body, rawBody, clientGone });
  }

  #traceArrival(request: IncomingMessage, path: string, body: unknown): void {
    if (request.method === 'GET' || request.method === 'HEAD') return;
    const id = String(request.headers['x-message-id'] ?? '');
    const from = String(request.headers['x-message-from'] ?? 'client');
    const to = this.#config.nodeId;
    this.#trace.message('recv', describeRequest(body, { id, from, to, method: request.method ?? '', path }));
  }
}

/** Nodes say which cluster they belong to. Clients don't, and are welcome everywhere. */
function isForCluster({ clusterId }: Config, headers: IncomingHttpHeaders): boolean {
  return (headers['x-cluster-id'] ?? clusterId) === clusterId;
}

/**
 * Any website can make your browser send requests to this node, but the browser names that site in `Origin`. Only
 * pages from the browser's machine or the node's are welcome, on any port. Other clients don't send the header.
 *
 * A site can also point its own name at your machine (DNS rebinding). Then that name is in `Host`.
 */
function isFromOtherSite(config: Config, { origin, host = '' }: IncomingHttpHeaders): boolean {
  const name = hostName(host);
  const isOwnName = name === config.host || name === config.nodeId;
  if (!isOwnName && !PRIVATE_HOST.test(name)) return true;
  return origin !== undefined && ![...LOOPBACK, name].includes(hostName(origin));
}

/** An address without its protocol and port. */
function hostName(address: string): string {
  return address.toLowerCase().replace(/^https?:\/\/|:\d+$/g, '');
}

// @since 6
/** Responds to a request for another protocol with an error, such as `404 Not Found`, and hangs up. */
export function refuseUpgrade(stream: Duplex, status: string): void {
  stream.on('error', () => stream.destroy());
  stream.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}

function jsonOf(body: unknown): Page {
  const text = body === undefined ? '' : JSON.stringify(body);
  return { type: 'application/json; charset=utf-8', text };
}

// @end
/** Reads a whole body. Throws HttpError 413 if it is over the limit. */
async function readBody(request: IncomingMessage, limit: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length;
    // Anything over the limit is read and dropped, because a client that's still sending wouldn't get the
    // response.
    if (length <= limit) chunks.push(chunk);
    else chunks.length = 0;
  }
  if (length > limit) throw new HttpError(413, 'too_large', `The body has more than ${limit} bytes.`);
  return Buffer.concat(chunks);
}

/** The values of the pattern's `:names`, or undefined if the path doesn't match. Throws HttpError 400. */
function matchPath(pattern: string, path: string): Record<string, string> | undefined {
  const names = pattern.split('/');
  const parts = path.split('/');
  if (names.length !== parts.length) return undefined;
  const params: Record<string, string> = {};
  for (const [index, name] of names.entries()) {
    const part = parts[index] ?? '';
    if (name.startsWith(':') && part !== '') params[name.slice(1)] = decode(part);
    else if (name !== part) return undefined;
  }
  return params;
}

/** Bytes that aren't ASCII must be percent-encoded, because different languages would read them differently. */
function decode(part: string): string {
  try {
    if (!/^[\x21-\x7e]*$/.test(part)) throw new Error('not ASCII');
    return decodeURIComponent(part);
  } catch {
    throw new HttpError(400, 'bad_request', `The path has a part that is not percent-encoded UTF-8: ${part}`);
  }
}

function errorAnswer(error: unknown, request: IncomingMessage, response: ServerResponse): HttpAnswer {
  if (error instanceof HttpError) {
    return {
      status: error.status,
      body: { error: error.code, message: error.message, ...error.details },
    };
  }
  const message = error instanceof Error ? error.message : String(error);
  // dsc keeps asking for what it displays, even if that code isn't written yet.
  const isExpected = request.headers['x-message-from'] === 'dsc' && message.startsWith('not implemented');
  // If the request was cut off, there's no client left. Anything else is a bug in the node's code.
  if (!isExpected && !response.destroyed) console.error(error);
  return { status: 500, body: { error: 'internal', message } };
}
