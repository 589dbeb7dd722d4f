import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { now } from './clock.ts';
import { BodyTooLarge, MAX_HEADER_BYTES, readBody, type WholeRequest } from './deliver.ts';
import { Exchange } from './exchange.ts';
import type { Network } from './network.ts';
import type { LinkConfig } from './protocol.ts';

/**
 * The proxy for one directed link. It forwards requests from `from` to `to`, subject to the network's faults.
 * Nodes don't open WebSockets to each other, so an attempt is forwarded as an ordinary request.
 * @returns a server that isn't listening yet
 */
export function createProxy(link: LinkConfig, network: Network): Server {
  const server = createServer({
    maxHeaderSize: MAX_HEADER_BYTES,
    // Never closes idle connections. A caller that reuses one at that moment would get an error that isn't an
    // injected fault.
    keepAliveTimeout: 0,
  });
  server.on('request', (request, response) => {
    void pass(link, network, request, response);
  });
  return server;
}

async function pass(
  link: LinkConfig,
  network: Network,
  incoming: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const sentAt = now();
  response.on('error', () => response.destroy());
  const body = await readBody(incoming).catch((error: Error) => error);
  if (body instanceof Error && !(body instanceof BodyTooLarge)) return;
  const request: WholeRequest = {
    method: incoming.method ?? '',
    path: incoming.url ?? '',
    headers: incoming.rawHeaders,
    body: body instanceof Error ? Buffer.alloc(0) : body,
  };
  const { from, to } = link;
  const message = network.record.enter(
    { from, to, method: request.method, path: request.path },
    request.body,
    sentAt,
  );
  if (body instanceof Error) {
    message.faults.push('refused by the proxy: a body over 8 MiB');
    message.outcome = 'responded';
    message.status = 413;
    message.returnedAt = now();
    response.writeHead(413, { Connection: 'close' }).end();
    return;
  }
  await new Exchange(network, link, request, response, message).carry();
}
