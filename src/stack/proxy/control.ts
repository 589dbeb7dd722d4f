import { createHash, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { readBody } from './deliver.ts';
import type { FakePeerResponse } from './fake-peer-calls.ts';
import type { Network } from './network.ts';
import type { DirectedRule, Interceptor } from './protocol.ts';
import type { Preview } from './record.ts';

const LONGEST_WAIT_MS = 30_000;

/** The response to a control call. Without a body, the default status is 204. */
interface Reply {
  status?: number;
  body?: unknown;
}

/** A control call with a known path and a valid token. */
interface Call {
  network: Network;
  /** The number in the path, if there's one. */
  number: number;
  query: URLSearchParams;
  /** As `ProxyClient` sends it. Nobody else has the token, so it isn't checked. */
  body: unknown;
  /** Aborts when the caller disconnects. */
  signal: AbortSignal;
}

type Handler = (call: Call) => Reply | Promise<Reply>;

const NOT_FOUND: Reply = {
  status: 404,
  body: { error: 'not_found', message: "There's nothing at this path." },
};

const ROUTES: Record<string, Record<string, Handler>> = {
  '/rules': {
    GET: ({ network }) => ({ body: { rules: network.faults.rules } }),
    PUT: ({ network, body }) => {
      network.faults.setRule(body as DirectedRule);
      return {};
    },
    DELETE: ({ network, query }) => {
      const fault = query.get('fault');
      if (fault === null) network.heal();
      else network.undo(fault);
      return {};
    },
  },
  '/interceptors': {
    GET: ({ network }) => ({ body: { armed: network.faults.armedInterceptors } }),
    POST: ({ network, body }) => ({
      status: 201,
      body: { id: network.faults.setInterceptor(body as Interceptor).id },
    }),
  },
  '/interceptors/:number': {
    GET: ({ network, number }) => {
      const set = network.faults.interceptor(number);
      return set ? { body: { interceptor: set.interceptor, caught: set.caught } } : NOT_FOUND;
    },
    DELETE: ({ network, number }) => {
      network.faults.removeInterceptor(number);
      network.pauses.release(number);
      return {};
    },
  },
  '/interceptors/:number/release': {
    POST: ({ network, number }) => {
      if (!network.faults.interceptor(number)) return NOT_FOUND;
      network.pauses.release(number);
      return {};
    },
  },
  '/fake-peer': {
    GET: async ({ network, query, signal }) => {
      const waitMs = Math.min(Number(query.get('waitMs')) || 0, LONGEST_WAIT_MS);
      const message = await network.fakePeers.next(query.get('to') ?? '', waitMs, signal);
      return message ? { body: message } : {};
    },
  },
  '/fake-peer/:number': {
    POST: ({ network, number, body }) =>
      network.fakePeers.respond(number, body as FakePeerResponse) ? {} : NOT_FOUND,
  },
  '/messages': {
    GET: ({ network, query }) => {
      const after = Number(query.get('after')) || 0;
      const preview = readPreview(query);
      const { record } = network;
      return { body: { messages: preview ? record.preview(after, preview) : record.after(after) } };
    },
  },
  '/targets': {
    PUT: ({ network, body }) => {
      const { to, target } = body as { to: string; target: string };
      for (const link of network.links) if (link.to === to) link.target = target;
      return {};
    },
  },
  '/seed': {
    PUT: ({ network, body }) => {
      network.faults.reseed((body as { seed: number }).seed);
      return {};
    },
  },
};

/**
 * The control API that protocol.ts describes.
 * @param token the bearer token that callers must send
 * @returns a server that isn't listening yet
 */
export function createControl(network: Network, token: string): Server {
  return createServer((request, response) => {
    response.on('error', () => response.destroy());
    respond(network, token, request, response).then(
      (reply) => send(response, reply),
      (error) => send(response, { status: 500, body: { error: 'internal', message: String(error) } }),
    );
  });
}

async function respond(
  network: Network,
  token: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<Reply> {
  const url = new URL(request.url ?? '/', 'http://proxy');
  if (!isAuthorized(request, token)) {
    return { status: 401, body: { error: 'unauthorized', message: 'The token is missing or wrong.' } };
  }
  const handlers = ROUTES[url.pathname.replace(/\/\d+(?=\/|$)/, '/:number')];
  if (!handlers) return NOT_FOUND;
  const handler = handlers[request.method ?? ''];
  if (!handler) {
    return { status: 405, body: { error: 'method_not_allowed', message: Object.keys(handlers).join(', ') } };
  }
  const gone = new AbortController();
  response.on('close', () => gone.abort('gone'));
  const text = (await readBody(request)).toString();
  const body = text === '' ? undefined : JSON.parse(text);
  const number = Number(/\/(\d+)/.exec(url.pathname)?.[1]);
  return handler({ network, number, query: url.searchParams, body, signal: gone.signal });
}

/** Compares digests in constant time, so that the timing reveals neither the token's text nor its length. */
function isAuthorized(request: IncomingMessage, token: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(request.headers.authorization ?? ''), digest(`Bearer ${token}`));
}

/** @returns undefined if the caller wants all messages in full */
function readPreview(query: URLSearchParams): Preview | undefined {
  if (!query.has('most')) return undefined;
  const also = query.get('also');
  return {
    most: Number(query.get('most')),
    text: Number(query.get('text')),
    also: also ? also.split(',').map(Number) : [],
  };
}

function send(response: ServerResponse, { status, body }: Reply): void {
  if (response.destroyed) return;
  if (body === undefined) {
    response.writeHead(status ?? 204).end();
    return;
  }
  response.writeHead(status ?? 200, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
}
