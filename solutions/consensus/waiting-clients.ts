import { HttpError } from '../shared/http-error.ts';
import type { LogEntry } from './messages.ts';
import type { Outcome } from './state-machine.ts';

/** What happened to a client's command. */
export interface Committed {
  index: number;
  term: number;
  // @since 10
  outcome: Outcome | null;
  // @end
}

interface Waiter {
  term: number;
  timer: NodeJS.Timeout;
  resolve(committed: Committed): void;
  reject(error: unknown): void;
}

/** Clients whose commands are in this leader's log, but not committed yet. */
export class WaitingClients {
  readonly #timeoutMs: number;
  /** By the index of their entry. */
  readonly #waiters = new Map<number, Waiter>();

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Waits until the entry is committed. Throws HttpError 504 `timeout` if the entry might be lost. */
  waitFor({ index, term }: LogEntry): Promise<Committed> {
    const { promise, resolve, reject } = Promise.withResolvers<Committed>();
    const timer = setTimeout(() => this.failed(index, mayBeLost()), this.#timeoutMs);
    this.#waiters.set(index, { term, timer, resolve, reject });
    return promise;
  }

  /**
   * Called when an entry is committed: either the one that a client is waiting for, or another leader's entry
   * at the same index.
   */
  committed(result: Committed): void {
    const waiter = this.#take(result.index);
    if (waiter?.term === result.term) waiter.resolve(result);
    else waiter?.reject(mayBeLost());
  }

  failed(index: number, error: unknown): void {
    this.#take(index)?.reject(error);
  }

  /** Called when this node no longer leads. Other nodes now decide what happens to its clients' commands. */
  abandon(): void {
    for (const index of [...this.#waiters.keys()]) this.failed(index, mayBeLost());
  }

  #take(index: number): Waiter | undefined {
    const waiter = this.#waiters.get(index);
    clearTimeout(waiter?.timer);
    this.#waiters.delete(index);
    return waiter;
  }
}

function mayBeLost(): HttpError {
  const message = 'The command is in the log, but not committed yet. It might still be lost.';
  return new HttpError(504, 'timeout', message);
}
