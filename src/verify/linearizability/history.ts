import type { KeyValueInput, KeyValueOutput } from './key-value.ts';

/**
 * A client's operation, as the client saw it. In a linearizable history, each operation takes effect at a
 * single instant between its call and its response (Herlihy and Wing 1990).
 */
export interface KeyValueOperation {
  /**
   * The client that made the call. Only explanations use it: operations of one client can overlap like any
   * others.
   */
  readonly client: string;
  readonly input: KeyValueInput;
  readonly request?: SentRequest | undefined;
  /** When the request was about to be sent, in ms of a monotonic clock. */
  readonly called: number;
  /** Absent if the outcome is unknown: the operation can take effect at any time after its call, or never. */
  readonly response?: Response;
}

/** An operation that got its response. */
export type Completed = KeyValueOperation & { readonly response: Response };

export function isCompleted<Each extends KeyValueOperation>(operation: Each): operation is Each & Completed {
  return operation.response !== undefined;
}

/** Operations whose responses can't all be right, no matter what happened to the other operations. */
export interface Contradiction {
  /** None of them can be left out. */
  readonly operations: readonly Completed[];
  /** The operation whose response arrived last. */
  readonly last: Completed;
  /** Every operation on the key. */
  readonly all: readonly KeyValueOperation[];
}

/** Where a request went, and which of the check's requests it was. Only explanations use it. */
export interface SentRequest {
  node: string;
  /** Set once it's known. */
  seq?: number;
}

interface Response {
  /** When the whole response had arrived, in ms, by the same clock as `called`. */
  readonly at: number;
  readonly output: KeyValueOutput;
}

/** An operation that has begun. It ends at most once. */
export interface OpenOperation {
  /** The whole response has just arrived. */
  ok(output: KeyValueOutput): void;
  /**
   * There's no telling whether it happened: a timeout, a broken connection, 504. An operation that's never
   * ended counts as unknown, too.
   */
  unknown(): void;
  /**
   * It certainly didn't happen: the connection was refused, or the status guarantees it. It's left out of the
   * history.
   */
  refused(): void;
}

interface Slot {
  operation: KeyValueOperation;
  state: 'open' | 'ended' | 'refused';
}

/** Records what live clients do, as they do it. */
export class HistoryRecorder {
  readonly #now: () => number;
  readonly #slots: Slot[] = [];

  /** @param now a monotonic clock in ms; the default is this process's own */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /**
   * Call this right before sending the request, and one of the returned functions as soon as its outcome is
   * known. Every request is a separate operation: if a client silently sends a write twice, the history is
   * wrong.
   * @param client the client that makes the call
   * @throws Error from the returned functions if the operation has already ended
   */
  begin(client: string, input: KeyValueInput, request?: SentRequest): OpenOperation {
    const slot: Slot = {
      operation: { client, input, ...(request && { request }), called: this.#now() },
      state: 'open',
    };
    this.#slots.push(slot);
    const end = (state: 'ended' | 'refused') => {
      if (slot.state !== 'open') throw new Error(`an operation of ${client} was ended twice`);
      slot.state = state;
    };
    return {
      ok: (output) => {
        const at = this.#now();
        end('ended');
        slot.operation = { ...slot.operation, response: { at, output } };
      },
      unknown: () => end('ended'),
      refused: () => end('refused'),
    };
  }

  /**
   * Everything that might have happened, in the order of the calls. The outcome of an open operation is
   * unknown.
   */
  operations(): KeyValueOperation[] {
    return this.#slots.filter(({ state }) => state !== 'refused').map(({ operation }) => operation);
  }
}

/**
 * The history as it was known at a given time: the calls made and the responses received by then.
 * @param until ms; calls and responses at exactly that time are included
 */
export function historyUntil(operations: readonly KeyValueOperation[], until: number): KeyValueOperation[] {
  return operations
    .filter(({ called }) => called <= until)
    .map((operation) =>
      operation.response && operation.response.at > until ? withoutResponse(operation) : operation,
    );
}

/** The operation as if its response had never arrived. */
export function withoutResponse({ client, input, called }: KeyValueOperation): KeyValueOperation {
  return { client, input, called };
}

/** What explanations call the client: `client 2` for 2. */
export function clientName(client: string): string {
  return /^\d+$/.test(client) ? `client ${client}` : client;
}
