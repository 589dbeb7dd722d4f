import { validateHeaderName } from 'http';
import { DirectRequest } from './exchange.ts';
import { addHeaders, HttpConnection, IncomingMessage, OutgoingMessage } from './http-message.ts';
import { CLOSED, SEND } from './internal.ts';
import { type Network, nodeError, type WholeResponse } from './network.ts';
import type { SimulatedProcess } from './process.ts';
import { abortError } from './timers.ts';

export interface RequestOptions {
  protocol?: string | null;
  method?: string;
  path?: string;
  port?: number | string | null;
  host?: string | null;
  hostname?: string | null;
  headers?: unknown;
  signal?: AbortSignal;
  timeout?: number;
  agent?: unknown;
}

/** A request that a process sends, like `http.ClientRequest`. Each has a connection of its own. */
export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly protocol = 'http:';
  readonly socket: HttpConnection;
  reusedSocket = false;
  aborted = false;
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  readonly #port: number;
  #exchange: DirectRequest | undefined;
  #response: IncomingMessage | undefined;

  constructor(
    network: Network,
    process: SimulatedProcess,
    options: RequestOptions,
    onResponse?: (response: IncomingMessage) => void,
  ) {
    super({ autoDestroy: false, emitClose: false });
    validate(options);
    this.#network = network;
    this.#process = process;
    this.method = (options.method ?? 'GET').toUpperCase();
    this.path = options.path ?? '/';
    this.host = options.hostname ?? options.host ?? 'localhost';
    this.#port = Number(options.port || 80);
    this.socket = new HttpConnection(process, (error) => this.destroy(error));
    this.socket.on('timeout', () => {
      this.emit('timeout');
      this.#response?.emit('timeout');
    });
    addHeaders(this, options.headers);
    if (!this.hasHeader('host')) this.setHeader('Host', `${this.host}:${this.#port}`);
    if (onResponse) this.once('response', onResponse);
    this.setTimeout(options.timeout ?? Object(options.agent).options?.timeout ?? 0);
    const { signal } = options;
    if (!signal) return;
    const abort = () => this.destroy(abortError(signal));
    if (signal.aborted) process.after(0, abort);
    else signal.addEventListener('abort', abort, { once: true });
    this.once('close', () => signal.removeEventListener('abort', abort));
  }

  abort(): void {
    this.aborted = true;
    this.destroy();
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    this.#exchange?.abandon();
    this.socket[CLOSED]();
    const response = this.#response;
    if (response && !response.complete) {
      response.emit('aborted');
      const aborted = Object.assign(new Error('aborted'), { code: 'ECONNRESET' });
      response.destroy(response.listenerCount('error') > 0 ? aborted : undefined);
    } else if (response && !response.readableEnded) response.destroy(error ?? undefined);
    // Giving up before the response is an error, as in Node.
    const early = response ? undefined : Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
    done(error ?? early);
    this.#process.after(0, () => this.emit('close'));
  }

  protected override [SEND](headers: string[], body: Buffer): void {
    const request = { method: this.method, url: this.path, headers, body };
    this.#exchange = new DirectRequest(this.#network, this.#process, request, {
      connected: () => this.#connected(),
      responded: (response) => this.#responded(response),
      failed: (error) => this.destroy(error),
    });
    this.#exchange.send(this.#port);
  }

  #connected(): void {
    this.emit('socket', this.socket);
    this.socket.emit('connect');
  }

  #responded({ status, statusText, headers, body, isStalled, hasExcess }: WholeResponse): void {
    if (this.destroyed) return;
    if (!isStalled) this.setTimeout(0);
    const response = new IncomingMessage(this.socket, headers, body, isStalled);
    response.statusCode = status;
    response.statusMessage = statusText;
    this.#response = response;
    response.once('end', () => {
      this.socket[CLOSED]();
      this.emit('close');
    });
    // If the program doesn't read the response, it's dropped, as in Node.
    if (!this.emit('response', response)) response.resume();
    if (hasExcess)
      this.emit('error', nodeError('HPE_INVALID_CONSTANT', 'Parse Error: Expected HTTP/', Error));
  }
}

/** @throws what Node's `http.request` does */
function validate({ protocol, method, path, timeout = 0 }: RequestOptions): void {
  if (protocol && protocol !== 'http:')
    throw nodeError('ERR_INVALID_PROTOCOL', `Protocol "${protocol}" not supported. Expected "http:"`);
  if (/[^!-\xff]/.test(path ?? ''))
    throw nodeError('ERR_UNESCAPED_CHARACTERS', 'Request path contains unescaped characters');
  if (typeof timeout !== 'number') throw nodeError('ERR_INVALID_ARG_TYPE', '"timeout" must be a number');
  if (!(timeout >= 0 && timeout < Infinity))
    throw nodeError('ERR_OUT_OF_RANGE', `"timeout" is out of range. Received ${timeout}`, RangeError);
  // A method has the same syntax as a header's name.
  if (method) validateHeaderName(method);
}
