import { sameJson } from '../shared/json-body.ts';
import type { Command, LogEntry } from './messages.ts';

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

const NOTHING: Held = { value: null, exists: false, version: 0 };

/**
 * The keys and values that result from applying the whole log. Every node applies the same entries in the
 * same order, so nothing here may depend on anything else: no clock, no randomness, no node id. None of this
 * is on disk, so the log is applied again after a restart.
 */
export class StateMachine {
  readonly #held = new Map<string, Held>();
  /**
   * For each client, its last request and the outcome. This is replicated like everything else here, so a new
   * leader has it, too.
   */
  readonly #sessions = new Map<string, { requestId: number; outcome: Outcome }>();

  get(key: string): Held {
    return this.#held.get(key) ?? NOTHING;
  }

  /**
   * Applies a committed entry. A repeated request takes effect only once, and gets the same response again.
   * (Raft paper, section 8; Ongaro's thesis, section 6.3)
   *
   * @returns null for an entry that changes nothing
   */
  apply({ index, command }: LogEntry): Outcome | null {
    if (command === null) return null;
    // TODO(session 10): A client numbers its requests in increasing order, and each takes effect at most
    // once.
    // - A repeat of the client's latest request gets the original outcome, whatever that was.
    // - An older request gets the result "stale_request", with what the key holds.
    // - A command without "clientId" and "requestId" takes effect every time.
    // Helpers: this.execute(command, index) and this.get(command.key). this.#sessions is where you remember
    // each client's latest request. Return an Outcome, with the fields result and held.
    throw new Error('not implemented: apply-once');
  }

  /**
   * Carries out a command. `sameJson` decides whether two values are equal, and only a string can be appended to.
   *
   * @param version the index of its log entry
   */
  execute({ op = 'put', key, value, expected }: Command, version: number): Outcome {
    // TODO(session 10):
    // - put and delete write no matter what the key holds.
    // - cas writes only if the key holds the expected value, and an expected null means that the key must
    //   not exist.
    // - append adds to a string, starting with an empty one if the key doesn't exist.
    // - If a command doesn't fit, change nothing: the result is "mismatch", with what the key holds.
    // Helpers: this.get(key), sameJson(<a>, <b>), and this.#write(key, <held>), which returns the outcome of
    // a write. A Held has the fields value, exists, and version. Return an Outcome, with the fields result
    // and held.
    throw new Error('not implemented: execute');
  }

  #write(key: string, held: Held): Outcome {
    if (held.exists) this.#held.set(key, held);
    else this.#held.delete(key);
    return { result: 'done', held };
  }
}
