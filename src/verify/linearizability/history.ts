/**
 * A client's operation, as the client saw it. In a linearizable history, each operation takes effect at a
 * single instant between its call and its response (Herlihy and Wing 1990).
 */
export interface Operation<Input, Output> {
  /**
   * The client that made the call. Only explanations use it: operations of one client can overlap like any
   * others.
   */
  readonly client: string;
  readonly input: Input;
  readonly request?: SentRequest | undefined;
  /** When the request was about to be sent, in ms of a monotonic clock. */
  readonly called: number;
  /** Absent if the outcome is unknown: the operation can take effect at any time after its call, or never. */
  readonly response?: Response<Output>;
}

/** An operation that got its response. */
export type Completed<Input, Output> = Operation<Input, Output> & { readonly response: Response<Output> };

export function isCompleted<Each extends Operation<unknown, unknown>>(
  operation: Each,
): operation is Each & { response: NonNullable<Each['response']> } {
  return operation.response !== undefined;
}

/** Where a request went, and which of the check's requests it was. Only explanations use it. */
export interface SentRequest {
  node: string;
  /** Set once it's known. */
  seq?: number;
}

export interface Response<Output> {
  /** When the whole response had arrived, in ms, by the same clock as `called`. */
  readonly at: number;
  readonly output: Output;
}

/** An operation that has begun. It ends at most once. */
export interface OpenOperation<Output> {
  /** The whole response has just arrived. */
  ok(output: Output): void;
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

interface Slot<Input, Output> {
  operation: Operation<Input, Output>;
  state: 'open' | 'ended' | 'refused';
}

/** Records what live clients do, as they do it. */
export class HistoryRecorder<Input, Output> {
  readonly #now: () => number;
  readonly #slots: Slot<Input, Output>[] = [];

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
  begin(client: string, input: Input, request?: SentRequest): OpenOperation<Output> {
    const slot: Slot<Input, Output> = {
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
  operations(): Operation<Input, Output>[] {
    return this.#slots.filter(({ state }) => state !== 'refused').map(({ operation }) => operation);
  }
}

/**
 * The history as it was known at a given time: the calls made and the responses received by then.
 * @param until ms; calls and responses at exactly that time are included
 */
export function historyUntil<Input, Output>(
  operations: readonly Operation<Input, Output>[],
  until: number,
): Operation<Input, Output>[] {
  return operations
    .filter(({ called }) => called <= until)
    .map((operation) =>
      operation.response && operation.response.at > until ? withoutResponse(operation) : operation,
    );
}

/** The operation as if its response had never arrived. */
export function withoutResponse<Input, Output>({
  client,
  input,
  called,
}: Operation<Input, Output>): Operation<Input, Output> {
  return { client, input, called };
}

/** What explanations call the client: `client 2` for 2. */
export function clientName(client: string): string {
  return /^\d+$/.test(client) ? `client ${client}` : client;
}
