import { once } from 'node:events';
import { DirectRequest } from '../world/exchange.ts';
import type { Network, WholeResponse } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';

/** Responses with these statuses can't have a body. */
const WITHOUT_BODY = [204, 205, 304];
const REDIRECTS = [301, 302, 303, 307, 308];
const MAX_REDIRECTS = 20;
/** Node refuses to send these headers. */
const FORBIDDEN = ['transfer-encoding', 'keep-alive', 'upgrade', 'expect'];

/** The `fetch` of a process. Each request has a connection of its own. */
export function fetchOf(network: Network, process: SimulatedProcess): typeof fetch {
  const send = async (input: string | URL | Request, init?: RequestInit, hops = 0): Promise<Response> => {
    const request = new Request(input, init);
    // The request's own signal stops following this one once the request has been garbage collected.
    const signal = init?.signal ?? request.signal;
    const { method } = request;
    const { protocol, host, port, pathname, search } = new URL(request.url);
    const body = Buffer.from(await request.arrayBuffer());
    const length =
      request.body && !request.headers.has('content-length') ? ['content-length', `${body.length}`] : [];
    const headers = ['host', host, ...[...request.headers].flat(), ...length];
    signal.throwIfAborted();
    const refused = protocol === 'http:' ? FORBIDDEN.find((name) => request.headers.has(name)) : protocol;
    if (refused) throw new TypeError('fetch failed', { cause: new Error(`${refused} is not supported`) });
    const { promise, resolve, reject } = Promise.withResolvers<WholeResponse>();
    const outgoing = { method, url: pathname + search, headers, body };
    const exchange = new DirectRequest(network, process, outgoing, {
      responded: resolve,
      failed: (cause) => reject(new TypeError('fetch failed', { cause })),
    });
    const abort = () => {
      exchange.abandon();
      reject(signal.reason);
    };
    signal.addEventListener('abort', abort);
    const stopListening = () => signal.removeEventListener('abort', abort);
    // Node keeps a request's signal, so a listener that stays would keep the whole world in memory.
    const forget = process.onEnd(stopListening);
    exchange.send(Number(port || 80));
    const whole = await promise.finally(stopListening).finally(forget);
    const response = responseOf(whole, signal);
    const location = REDIRECTS.includes(whole.status) && response.headers.get('location');
    if (!location || request.redirect === 'manual')
      return Object.defineProperties(response, {
        url: { value: request.url },
        redirected: { value: hops > 0 },
      });
    if (request.redirect === 'error' || hops === MAX_REDIRECTS)
      throw new TypeError('fetch failed', { cause: new Error('unexpected redirect') });
    const becomesGet = whole.status === 303 || (whole.status < 303 && method === 'POST');
    const again = becomesGet ? {} : { method, headers: request.headers, body: request.body && body };
    return send(new URL(location, request.url), { ...again, signal }, hops + 1);
  };
  return (input, init) => send(input, init);
}

function responseOf(
  { status, statusText, headers, body, isStalled }: WholeResponse,
  signal: AbortSignal,
): Response {
  const pull = async (stream: ReadableStreamDefaultController) => {
    if (isStalled && !signal.aborted) await once(signal, 'abort');
    signal.throwIfAborted();
    stream.enqueue(new Uint8Array(body));
    stream.close();
  };
  // Nothing is pulled until the program reads the body.
  const content = new ReadableStream({ pull }, { highWaterMark: 0 });
  const response = new Response(WITHOUT_BODY.includes(status) ? null : content, {
    status,
    statusText,
  });
  for (let at = 0; at < headers.length; at += 2) response.headers.append(headers[at]!, headers[at + 1]!);
  return response;
}
