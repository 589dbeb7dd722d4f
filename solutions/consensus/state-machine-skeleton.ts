/**
 * Your state machine (session 10): the keys and values that result from applying the log.
 *
 * The plumbing turns each client's write into a command, passes committed entries to `apply`, and turns the outcome
 * into a response. It doesn't notice repeated requests, and it saves nothing of this class: after a restart, your
 * core applies the log again. `sameJson` in shared/json-body.ts compares two values.
 */
import type { LogEntry } from './messages.ts';

/** What a key holds. */
export interface Held {
  /** null if there is no such key. */
  value: unknown;
  exists: boolean;
  /** Index of the log entry that wrote it or has just deleted it; 0 if there's no such key. */
  version: number;
}

/** The outcome of a command: the key afterward, or the value that prevented the change. */
export interface Outcome {
  result: 'done' | 'mismatch' | 'stale_request';
  held: Held;
}

export class StateMachine {
  /** What a key holds after the entries so far. Write this together with `apply`. */
  get(key: string): Held {
    throw new Error('not implemented: get');
  }

  /**
   * Applies a committed entry. Every node has to get the same result from the same log. A command with a
   * `clientId` and a `requestId` takes effect only once. (Raft paper, section 8)
   *
   * @returns null if the entry has no command
   */
  apply(entry: LogEntry): Outcome | null {
    // This is enough until session 10.
    return null;
  }
}
