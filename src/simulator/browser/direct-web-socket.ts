import { EventEmitter } from 'events';
import type { Network } from '../world/network.ts';
import type { SimulatedProcess } from '../world/process.ts';
import { Buffer } from './modules/buffer.ts';
import { NO_GOODBYE } from './web-socket.ts';

/**
 * Opens a WebSocket as a check does, without the proxy.
 * @returns a part of `ClientSocket`; undefined if it doesn't open
 */
export function connectDirectly(network: Network, process: SimulatedProcess, address: string) {
  const { port, pathname, search } = new URL(address);
  const own = new DirectWebSocket(network, process, pathname + search);
  const client = {
    frames: [] as { body: unknown }[],
    ended: undefined as object | undefined,
    send: (frame: unknown) => own.send(JSON.stringify(frame)),
    cut: () => own.terminate(),
  };
  own.on('message', (data) => client.frames.push({ body: JSON.parse(String(data)) }));
  own.on('close', (code, reason) => {
    client.ended = { code, reason };
  });
  process.after(network.latency(), () => own.connect(Number(port)));
  return new Promise<typeof client | undefined>((resolve) => {
    own.on('close', () => resolve(undefined));
    own.on('open', () => resolve(client));
  });
}

/** One end of it. It takes a latency from the network wherever `ws` on a simulated `Socket` does, to keep a run the same. */
class DirectWebSocket extends EventEmitter {
  readonly bufferedAmount = 0;
  readonly url: string;
  readonly #network: Network;
  readonly #process: SimulatedProcess;
  #peer: DirectWebSocket | undefined;
  #state: 'open' | 'closing' | 'hung-up' | 'closed' = 'open';
  #goodbye: [code: number, reason: string] = [NO_GOODBYE, ''];
  /** Virtual ms. Nothing that's sent later can arrive before it. */
  #lastArrival = 0;

  constructor(network: Network, process: SimulatedProcess, url: string) {
    super();
    this.url = url;
    this.#network = network;
    this.#process = process;
    process.onEnd(() => this.#hangUp());
  }

  connect(port: number): void {
    const server = this.#network.listenerOn(port);
    if (!server) {
      this.terminate();
      return;
    }
    this.#peer = new DirectWebSocket(this.#network, server.process, this.url);
    this.#peer.#peer = this;
    this.#write((peer) => server.accept(peer as never));
  }

  /** Responds to the client's request. */
  open(): void {
    this.#write((peer) => peer.emit('open'));
  }

  send(text: string, done = () => {}): void {
    if (this.#state === 'open') this.#write((peer) => peer.emit('message', Buffer.from(text), false));
    queueMicrotask(done);
  }

  /** Says goodbye. Each end hangs up once it has heard the other's. */
  close(code = 1000, reason = ''): void {
    if (this.#state !== 'open') return;
    this.#state = 'closing';
    this.#write((peer) => {
      peer.#goodbye = [code, reason];
      peer.close(code, reason);
      peer.#hangUp();
    });
  }

  terminate(): void {
    if (this.#state === 'closed') return;
    this.#hangUp();
    this.#state = 'closed';
    this.emit('close', ...this.#goodbye);
  }

  #hangUp(): void {
    if (this.#state === 'hung-up' || this.#state === 'closed') return;
    this.#state = 'hung-up';
    this.#deliver((peer) => peer.terminate());
  }

  /** An end that's closed responds with a reset. */
  #write(read: (peer: DirectWebSocket) => void): void {
    this.#deliver((peer) => {
      if (peer.#state === 'closed') this.#process.after(this.#network.latency(), () => this.terminate());
      else read(peer);
    });
  }

  #deliver(what: (peer: DirectWebSocket) => void): void {
    const peer = this.#peer;
    if (!peer) return;
    const { now } = this.#network.scheduler;
    this.#lastArrival = Math.max(this.#lastArrival, now + this.#network.send(0));
    peer.#process.after(this.#lastArrival - now, () => what(peer));
  }
}
