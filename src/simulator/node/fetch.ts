import { DirectRequest } from '../world/exchange.ts';
import type { Network, WholeResponse } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';

/** Responses with these statuses can't have a body. */
const WITHOUT_BODY = [204, 205, 304];

/** The `fetch` of a process. Each request has a connection of its own, and redirects aren't followed. */
export function fetchOf(network: Network, process: SimulatedProcess): typeof fetch {
  return async (input, init) => {
    const request = new Request(input, init);
    // The request's own signal stops following this one once the request has been garbage collected.
    const signal = init?.signal ?? request.signal;
    const { method } = request;
    const { host, port, pathname, search } = new URL(request.url);
    const body = Buffer.from(await request.arrayBuffer());
    const length =
      request.body && !request.headers.has('content-length') ? ['content-length', `${body.length}`] : [];
    const headers = ['host', host, ...[...request.headers].flat(), ...length];
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<WholeResponse>();
    const exchange = new DirectRequest(
      network,
      process,
      { method, url: pathname + search, headers, body },
      {
        connected: () => {},
        responded: resolve,
        failed: (cause) => reject(new TypeError('fetch failed', { cause })),
      },
    );
    const abort = () => {
      exchange.abandon();
      reject(signal.reason);
    };
    signal.addEventListener('abort', abort);
    exchange.send(Number(port || 80));
    return responseOf(await promise.finally(() => signal.removeEventListener('abort', abort)), signal);
  };
}

function responseOf(
  { status, statusText, headers, body, isStalled }: WholeResponse,
  signal: AbortSignal,
): Response {
  const start = (stream: ReadableStreamDefaultController) =>
    signal.addEventListener('abort', () => stream.error(signal.reason));
  const content = isStalled ? new ReadableStream({ start }) : new Uint8Array(body);
  const response = new Response(WITHOUT_BODY.includes(status) ? null : content, {
    status,
    statusText,
  });
  for (let at = 0; at < headers.length; at += 2) response.headers.append(headers[at]!, headers[at + 1]!);
  return response;
}
