import { EventEmitter } from 'events';
import { ACCEPT, OPEN, SERVE, TRACK } from './internal.ts';
import { type ArrivedRequest, type Listener, type Network, nodeError, systemError } from './network.ts';
import type { SimulatedProcess } from './process.ts';
import type { Socket } from './socket.ts';

/** Listens on a port, like `net.Server`. */
export class Server extends EventEmitter {
  listening = false;
  protected readonly [OPEN] = new Set<object>();
  readonly #process: SimulatedProcess;
  readonly #network: Network;
  readonly #listener: Listener;
  #port = 0;
  #isClosing = false;
  #forget = () => {};

  constructor(network: Network, process: SimulatedProcess, onConnection?: (socket: Socket) => void) {
    super();
    this.#network = network;
    this.#process = process;
    this.#listener = {
      process,
      accept: (socket: Socket) => this[ACCEPT](socket),
      serve: (arrived) => this[SERVE](arrived),
    };
    if (onConnection) this.on('connection', onConnection);
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw nodeError('ERR_SERVER_ALREADY_LISTEN', 'The server is already listening.', Error);
    const [first] = args;
    const wanted = typeof first === 'object' && first !== null ? (first as { port?: number }).port : first;
    const onListening = args.findLast((value) => typeof value === 'function') as (() => void) | undefined;
    if (onListening) this.once('listening', onListening);
    const network = this.#network;
    const port = Number(wanted) || network.freePort();
    if (!network.listen(port, this.#listener)) {
      const error = systemError('EADDRINUSE', 'listen', `: address already in use 127.0.0.1:${port}`);
      this.#process.after(0, () => this.emit('error', error));
      return this;
    }
    this.#port = port;
    this.listening = true;
    this.#forget = this.#process.keepRunning(() => network.stopListening(port, this.#listener));
    this.#process.after(0, () => this.emit('listening'));
    return this;
  }

  address(): { address: string; family: string; port: number } | null {
    return this.listening ? { address: '127.0.0.1', family: 'IPv4', port: this.#port } : null;
  }

  /** Stops accepting connections. Emits 'close' when the last connection has ended. */
  close(onClose?: (error?: Error) => void): this {
    if (!this.listening) {
      const error = Object.assign(new Error('Server is not running.'), { code: 'ERR_SERVER_NOT_RUNNING' });
      if (onClose) this.#process.after(0, () => onClose(error));
      return this;
    }
    if (onClose) this.once('close', onClose);
    this.#network.stopListening(this.#port, this.#listener);
    this.#forget();
    this.listening = false;
    this.#isClosing = true;
    this.#closeIfEmpty();
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await new Promise((resolve) => this.close(resolve));
  }

  getConnections(callback: (error: Error | null, count: number) => void): this {
    this.#process.after(0, () => callback(null, this[OPEN].size));
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  protected [ACCEPT](socket: Socket): void {
    this[TRACK](socket);
    this.emit('connection', socket);
  }

  /** A server that works with bytes can't accept a whole message. */
  protected [SERVE](arrived: ArrivedRequest): void {
    arrived.breakOff();
  }

  /** Counts a connection as open until it closes. */
  protected [TRACK](connection: EventEmitter): void {
    this[OPEN].add(connection);
    connection.once('close', () => {
      this[OPEN].delete(connection);
      this.#closeIfEmpty();
    });
  }

  #closeIfEmpty(): void {
    if (!this.#isClosing || this[OPEN].size > 0) return;
    this.#isClosing = false;
    this.#process.after(0, () => this.emit('close'));
  }
}
