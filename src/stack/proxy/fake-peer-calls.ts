import type { ProxyMessage } from './protocol.ts';

/** How long dsc has to respond in a node's place, ms. */
const RESPONSE_WITHIN_MS = 30_000;

export interface FakePeerResponse {
  status: number;
  /** Any JSON value. If it's missing, the body is empty. */
  body?: unknown;
}

interface Call {
  message: ProxyMessage;
  settle: (response: FakePeerResponse | undefined) => void;
}

interface Waiter {
  to: string;
  handle: (message: ProxyMessage | undefined) => void;
}

/** Requests that dsc responds to in a node's place. */
export class FakePeerCalls {
  readonly #calls = new Map<number, Call>();
  #untaken: ProxyMessage[] = [];
  #waiters: Waiter[] = [];

  /** The response to a request, or undefined if none arrived within 30 s or the call was dropped. */
  ask(message: ProxyMessage): Promise<FakePeerResponse | undefined> {
    return new Promise((resolve) => {
      const settle = (response: FakePeerResponse | undefined) => {
        clearTimeout(timer);
        this.#calls.delete(message.seq);
        this.#untaken = this.#untaken.filter((other) => other !== message);
        resolve(response);
      };
      const timer = setTimeout(settle, RESPONSE_WITHIN_MS, undefined);
      this.#calls.set(message.seq, { message, settle });
      const waiter = this.#waiters.find(({ to }) => to === message.to);
      if (waiter) waiter.handle(message);
      else this.#untaken.push(message);
    });
  }

  /**
   * Takes the oldest waiting request to this node. Each request is returned only once.
   * @param waitMs how long to wait for one
   * @returns undefined if no request arrived in time, or the signal aborted
   */
  next(to: string, waitMs: number, signal: AbortSignal): Promise<ProxyMessage | undefined> {
    const ready = this.#untaken.find((message) => message.to === to);
    if (ready) {
      this.#untaken = this.#untaken.filter((message) => message !== ready);
      return Promise.resolve(ready);
    }
    return new Promise((resolve) => {
      const handle = (message: ProxyMessage | undefined) => {
        clearTimeout(timer);
        this.#waiters = this.#waiters.filter((other) => other !== waiter);
        resolve(message);
      };
      const waiter: Waiter = { to, handle };
      const timer = setTimeout(handle, waitMs, undefined);
      this.#waiters.push(waiter);
      signal.addEventListener('abort', () => handle(undefined), { once: true });
    });
  }

  /** @returns false if the request isn't waiting anymore */
  respond(seq: number, response: FakePeerResponse): boolean {
    const call = this.#calls.get(seq);
    call?.settle(response);
    return call !== undefined;
  }

  dropAll(): void {
    for (const call of [...this.#calls.values()]) call.settle(undefined);
  }
}
