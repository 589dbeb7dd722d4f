import { Duplex, type DuplexOptions } from 'stream';
import { type Network, systemError } from './network.ts';
import type { SimulatedProcess } from './process.ts';
import type { Scheduled } from './scheduler.ts';

/** How many unread bytes fit into a connection. After that, the writer has to wait. */
const WINDOW_BYTES = 256 * 1024;

type Done = (error?: Error | null) => void;

/** One end of a connection that carries bytes in order, like `net.Socket`. */
export class Socket extends Duplex {
  readonly remoteAddress = '127.0.0.1';
  readonly localAddress = '127.0.0.1';
  remotePort: number | undefined;
  localPort: number | undefined;
  connecting = false;
  readonly #process: SimulatedProcess;
  readonly #network: Network;
  #peer: Socket | undefined;
  /** When the last message arrives, virtual ms. Later ones can't overtake it. */
  #lastArrival = 0;
  #bytesUnderWay = 0;
  #isFinished = false;
  #isGone = false;
  /** Tells the writer that it can continue. */
  #unblock: Done | undefined;
  #idle: Scheduled | undefined;
  #idleMs = 0;
  readonly #forget: () => void;

  constructor(network: Network, process: SimulatedProcess, options: DuplexOptions = {}) {
    super({ allowHalfOpen: false, ...options });
    this.#process = process;
    this.#network = network;
    this.#forget = process.keepRunning(() => this.#hangUp());
  }

  connect(options: { port: number | string } | number, ...rest: unknown[]): this {
    const port = Number(typeof options === 'object' ? options.port : options);
    const onConnect = rest.findLast((value) => typeof value === 'function') as (() => void) | undefined;
    if (onConnect) this.once('connect', onConnect);
    this.connecting = true;
    this.setTimeout(Object(options).timeout ?? this.#idleMs);
    this.remotePort = port;
    this.localPort = this.#network.freePort();
    this.#process.after(this.#network.latency(), () => {
      if (this.destroyed) return;
      const listener = this.#network.listenerOn(port);
      if (!listener) return this.destroy(systemError('ECONNREFUSED', 'connect', ` 127.0.0.1:${port}`));
      const far = new Socket(this.#network, listener.process, { allowHalfOpen: true });
      Object.assign(far, { remotePort: this.localPort, localPort: port });
      far.#peer = this;
      this.#peer = far;
      // The operating system accepts the connection, even while the process is paused.
      listener.process.after(0, () => listener.accept(far));
      this.connecting = false;
      this.emit('connect');
      this.emit('ready');
    });
    return this;
  }

  override _read(): void {
    if (this.#peer) this.#peer.#writeOnSoon();
  }

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: Done): void {
    if (this.connecting) return void this.once('connect', () => this._write(chunk, encoding, done));
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk);
    this.#unblock = done;
    this.setTimeout(this.#idleMs);
    this.#bytesUnderWay += bytes.length;
    this.#deliver((peer) => {
      this.#bytesUnderWay -= bytes.length;
      if (peer.#isGone) this.#deliverBack(() => this.destroy(systemError('ECONNRESET', 'write')));
      else peer.setTimeout(peer.#idleMs).push(bytes);
    }, bytes.length);
    this.#writeOn();
  }

  /** Data that's written together arrives together, such as the head of a WebSocket frame and its text. */
  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    this._write(Buffer.concat(chunks.map(({ chunk }) => chunk)), 'binary', done);
  }

  override _final(done: Done): void {
    if (this.connecting) return void this.once('connect', () => this._final(done));
    this.#finish();
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    this.#hangUp();
    this.#forget();
    this.setTimeout(0);
    this.#unblock?.(error ?? systemError('ECANCELED', 'write'));
    this.#unblock = undefined;
    done(error);
  }

  /** Closes the connection so that the other end sees an error. */
  resetAndDestroy(): this {
    this.#isFinished = true;
    this.#deliver((peer) => peer.destroy(systemError('ECONNRESET', 'read')));
    return this.destroy();
  }

  destroySoon(): void {
    if (this.writable) this.end();
    if (this.writableFinished) this.destroy();
    else this.once('finish', () => this.destroy());
  }

  /** Emits 'timeout' after this many ms without any bytes. 0 turns that off. */
  setTimeout(ms: number, onTimeout?: () => void): this {
    this.#idleMs = ms;
    if (this.#idle) this.#idle.run = undefined;
    if (onTimeout) this.once('timeout', onTimeout);
    this.#idle = ms > 0 ? this.#process.after(ms, () => this.emit('timeout')) : undefined;
    return this;
  }

  address(): { address: string; family: string; port: number | undefined } {
    return { address: this.localAddress, family: 'IPv4', port: this.localPort };
  }

  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  /** The other end has read something, so there's room for more. */
  #writeOnSoon(): void {
    if (this.#unblock) this.#process.after(this.#network.latency(), () => this.#writeOn());
  }

  #writeOn(): void {
    const unblock = this.#unblock;
    if (!unblock || this.#bytesUnderWay + (this.#peer?.readableLength ?? 0) > WINDOW_BYTES) return;
    this.#unblock = undefined;
    unblock();
  }

  #finish(): void {
    if (!this.#isFinished) this.#deliver((peer) => peer.push(null));
    this.#isFinished = true;
  }

  /** What the operating system does when the program closes the connection or exits. */
  #hangUp(): void {
    this.#isGone = true;
    this.#finish();
    // No one will read what the other end is still waiting to write.
    const isPeerWaiting = this.#peer !== undefined && this.#peer.#unblock !== undefined;
    if (isPeerWaiting) this.#deliver((peer) => peer.destroy(systemError('ECONNRESET', 'write')));
  }

  /** Makes something happen at the other end, after everything that was sent earlier has arrived. */
  #deliver(what: (peer: Socket) => void, bytes = 0): void {
    const peer = this.#peer;
    if (!peer) return;
    const { now } = this.#network.scheduler;
    this.#lastArrival = Math.max(this.#lastArrival, now + this.#network.send(bytes));
    peer.#process.after(this.#lastArrival - now, () => {
      if (!peer.destroyed || peer.#isGone) what(peer);
    });
  }

  #deliverBack(what: () => void): void {
    this.#process.after(this.#network.latency(), what);
  }
}
