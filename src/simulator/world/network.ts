import type { Duplex } from 'stream';
import type { SimulatedProcess } from './process.ts';
import type { Scheduler } from './scheduler.ts';

/** A whole HTTP request. */
export interface WholeRequest {
  method: string;
  /** Path and query. */
  url: string;
  /** Alternating names and values. */
  headers: string[];
  body: Buffer;
}

/** A whole HTTP response. */
export interface WholeResponse {
  status: number;
  statusText: string;
  /** Alternating names and values. */
  headers: string[];
  body: Buffer;
  /** Whether the body is shorter than its Content-Length, so that the client waits for the rest forever. */
  isStalled?: boolean;
  /** Whether more bytes follow the body, because its Content-Length is too small. */
  hasExcess?: boolean;
}

/** A request that has arrived at a server. */
export interface ArrivedRequest {
  readonly request: WholeRequest;
  respond(response: WholeResponse): void;
  /** Closes the connection without a response. @param sent what the server has sent in place of one */
  breakOff(sent?: string): void;
  /** Called if the client hangs up before it gets the response. */
  onAbandoned: () => void;
}

/** What's listening on a port. */
export interface Listener {
  readonly process: SimulatedProcess;
  /** Accepts a connection on which the client sends bytes. */
  accept(socket: Duplex): void;
  /** Accepts a whole HTTP request. */
  serve(arrived: ArrivedRequest): void;
}

/** How long a message takes from one process to another, ms. */
const LATENCY_MS = [0.05, 0.6] as const;

/**
 * Keeps track of ports, and decides how long messages take. Everything is on one machine, so hosts don't
 * matter.
 */
export class Network {
  readonly scheduler: Scheduler;
  readonly #random: () => number;
  readonly #slowness: number;
  readonly #listeners = new Map<number, Listener>();
  #lastPort = 50_000;
  /** How many messages have been sent so far. */
  sent = 0;
  /** How many bytes their bodies had. */
  sentBytes = 0;
  /** Hears of each HTTP request when it's sent. */
  onRequest?: (from: SimulatedProcess, port: number, request: WholeRequest) => void;

  /**
   * @param random decides how long each message takes
   * @param slowness how many times longer than usual a message takes
   */
  constructor(scheduler: Scheduler, random: () => number, slowness = 1) {
    this.#slowness = slowness;
    this.scheduler = scheduler;
    this.#random = random;
  }

  /** How long the next message takes, ms. */
  latency(): number {
    const [least, most] = LATENCY_MS;
    return this.#slowness * (least + this.#random() * (most - least));
  }

  /** Counts a message. @returns how long it takes, ms */
  send(bytes: number): number {
    this.sent++;
    this.sentBytes += bytes;
    return this.latency();
  }

  /** @returns false if the port is taken */
  listen(port: number, listener: Listener): boolean {
    if (this.#listeners.has(port)) return false;
    this.#listeners.set(port, listener);
    return true;
  }

  stopListening(port: number, listener: Listener): void {
    if (this.#listeners.get(port) === listener) this.#listeners.delete(port);
  }

  listenerOn(port: number): Listener | undefined {
    return this.#listeners.get(port);
  }

  /** The ports that this process is listening on. */
  portsOf(process: SimulatedProcess): number[] {
    return [...this.#listeners].flatMap(([port, listener]) => (listener.process === process ? [port] : []));
  }

  /** A port that isn't in use. */
  freePort(): number {
    return ++this.#lastPort;
  }
}

/** An error like Node's own: `ERR_INVALID_ARG_TYPE`. */
export function nodeError(code: string, message: string, Kind: ErrorConstructor = TypeError): Error {
  return Object.assign(new Kind(message), { code });
}

/**
 * An error like the operating system's own.
 * @param detail follows the code: ` 127.0.0.1:3000`
 */
export function systemError(code: string, syscall: string, detail = ''): NodeJS.ErrnoException {
  return Object.assign(new Error(`${syscall} ${code}${detail}`), { code, syscall });
}
