import { ClientRequest, type RequestOptions } from './http-client.ts';
import { IncomingMessage, OutgoingMessage } from './http-message.ts';
import { HttpServer, ServerResponse } from './http-server.ts';
import type { Network } from './network.ts';
import type { SimulatedProcess } from './process.ts';
import type { Socket } from './socket.ts';

type OnResponse = (response: IncomingMessage) => void;
type OnRequest = (request: IncomingMessage, response: ServerResponse) => void;

export interface ConnectOptions extends RequestOptions {
  createConnection?: (options: RequestOptions) => Socket;
}

/** Speaks HTTP in bytes, for messages that can't be sent whole: upgrades to WebSockets. */
export interface BytesHttp {
  /**
   * Absent if no program opens a WebSocket with it.
   * @returns a `ClientRequest` whose bytes go through a connection of its own
   */
  request?(options: ConnectOptions, onResponse?: OnResponse): ClientRequest;
  /** Reads requests from the connection, and emits 'request' and 'upgrade' on the server. */
  serve(socket: Socket, server: HttpServer): void;
}

/**
 * The `node:http` module of a process.
 * @param bytes without it, there are no WebSockets
 */
export function httpOf(network: Network, process: SimulatedProcess, bytes?: BytesHttp) {
  const request = (...args: unknown[]): ClientRequest => {
    const { options, onResponse } = readArguments(args);
    if (!bytes?.request || !isUpgrade(options.headers))
      return new ClientRequest(network, process, options, onResponse);
    return bytes.request(options, onResponse);
  };
  // Programs can also call it with `new`.
  function createServer(...args: unknown[]) {
    const onRequest = args.find((arg) => typeof arg === 'function') as OnRequest | undefined;
    return new HttpServer(network, process, onRequest, bytes?.serve);
  }
  return {
    request,
    get: (...args: unknown[]) => request(...args).end(),
    createServer,
    Server: createServer,
    IncomingMessage,
    OutgoingMessage,
    ServerResponse,
    ClientRequest,
  };
}

/**
 * Reads the arguments `(url, options, callback)`. Either the URL or the options can be left out, and so can
 * the callback.
 */
function readArguments(args: unknown[]): { options: ConnectOptions; onResponse?: OnResponse } {
  const onResponse = args.find((arg) => typeof arg === 'function') as OnResponse | undefined;
  const [url] = args;
  const options: ConnectOptions = {};
  if (typeof url === 'string' || url instanceof URL) {
    const { protocol, hostname, port, pathname, search } = new URL(url);
    Object.assign(options, { protocol, hostname, port, path: pathname + search });
  }
  const given = args.find((arg) => typeof arg === 'object' && arg !== null && !(arg instanceof URL));
  return { options: { ...options, ...(given as ConnectOptions) }, ...(onResponse && { onResponse }) };
}

function isUpgrade(headers: unknown): boolean {
  const names = Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {});
  return names.some((name) => /^upgrade$/i.test(String(name)));
}
