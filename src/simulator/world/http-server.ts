import type { EventEmitter } from 'events';
import { validateHeaderValue } from 'http';
import {
  addHeaders,
  HttpConnection,
  IncomingMessage,
  OutgoingMessage,
  refuseIfSent,
  withLength,
} from './http-message.ts';
import { ACCEPT, CLOSED, OPEN, SEND, SERVE, TRACK } from './internal.ts';
import { type ArrivedRequest, type Network, nodeError } from './network.ts';
import type { SimulatedProcess } from './process.ts';
import { Server } from './server.ts';
import type { Socket } from './socket.ts';

/** Statuses whose responses have no body. */
const BODILESS = new Set([204, 304]);

/** A response that a server writes, like `http.ServerResponse`. */
export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage = '';
  readonly req: IncomingMessage;
  readonly #arrived: ArrivedRequest;

  constructor(arrived: ArrivedRequest, req: IncomingMessage) {
    super();
    this.#arrived = arrived;
    this.req = req;
  }

  get socket(): HttpConnection {
    return this.req.socket;
  }

  writeHead(status: number, ...rest: unknown[]): this {
    refuseIfSent(this, 'write');
    if (!(status >= 100 && status < 1000))
      throw nodeError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${status}`, RangeError);
    this.statusCode = status | 0;
    if (typeof rest[0] === 'string') this.statusMessage = rest.shift() as string;
    validateHeaderValue('statusMessage', this.statusMessage ?? '');
    addHeaders(this, rest[0]);
    this.headersSent = true;
    return this;
  }

  override end(...args: unknown[]): this {
    // Node calls this method, too, and libraries hook into it.
    if (!this.headersSent) this.writeHead(this.statusCode);
    return super.end(...(args as []));
  }

  writeContinue(): void {}

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (!this.writableFinished) this.#arrived.breakOff();
    done(error);
  }

  protected override [SEND](headers: string[], body: Buffer): void {
    const isBodiless = this.req.method === 'HEAD' || BODILESS.has(this.statusCode);
    this.#arrived.respond({
      status: this.statusCode,
      statusText: this.statusMessage,
      headers,
      body: isBodiless ? Buffer.alloc(0) : body,
      isStalled: !isBodiless && Number(this.getHeader('content-length')) > body.length,
    });
  }
}

/** Serves HTTP, like `http.Server`. */
export class HttpServer extends Server {
  /** How long a client waits for a response before its connection times out, ms. 0 means forever. */
  timeout = 0;
  readonly #process: SimulatedProcess;
  readonly #serveBytes: ((socket: Socket, server: HttpServer) => void) | undefined;

  /** @param serveBytes speaks HTTP with clients that send bytes. Without it, such clients are turned away. */
  constructor(
    network: Network,
    process: SimulatedProcess,
    onRequest?: (request: IncomingMessage, response: ServerResponse) => void,
    serveBytes?: (socket: Socket, server: HttpServer) => void,
  ) {
    super(network, process);
    this.#process = process;
    if (onRequest) this.on('request', onRequest);
    this.#serveBytes = serveBytes;
  }

  protected override [ACCEPT](socket: Socket): void {
    if (!this.#serveBytes) return void socket.destroy();
    super[ACCEPT](socket);
    this.#serveBytes(socket, this);
  }

  protected override [SERVE](arrived: ArrivedRequest): void {
    const { method, url, headers, body } = arrived.request;
    const connection = new HttpConnection(this.#process, () => arrived.breakOff());
    const request = new IncomingMessage(connection, withLength(headers, body), body);
    const response = new ServerResponse(arrived, request);
    Object.assign(request, { method, url });
    connection.setTimeout(this.timeout).on('timeout', () => {
      const heard = [response, this].filter((each: EventEmitter) => each.emit('timeout', connection));
      if (heard.length === 0) connection.destroy();
    });
    this[TRACK](connection);
    response.once('close', () => connection[CLOSED]());
    arrived.onAbandoned = () => {
      request.aborted = true;
      request.destroy();
      response.destroy();
    };
    this.emit('request', request, response);
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    this.timeout = ms;
    if (onTimeout) this.on('timeout', onTimeout);
    return this;
  }

  closeAllConnections(): void {
    for (const connection of [...this[OPEN]]) (connection as HttpConnection | Socket).destroy();
  }

  closeIdleConnections(): void {}
}
