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
  // ANCHOR: raft-client-sessions
  /**
   * For each client, its last request and the outcome. This is replicated like everything else here, so a new
   * leader has it, too.
   */
  readonly #sessions = new Map<string, { requestId: number; outcome: Outcome }>();
  // ANCHOR_END: raft-client-sessions

  get(key: string): Held {
    return this.#held.get(key) ?? NOTHING;
  }

  // ANCHOR: raft-apply
  /**
   * Applies a committed entry. A repeated request takes effect only once, and gets the same response again.
   * (Raft paper, section 8; Ongaro's thesis, section 6.3)
   *
   * @returns null for an entry that changes nothing
   */
  apply({ index, command }: LogEntry): Outcome | null {
    if (command === null) return null;
    // @exercise 10 apply-once
    const { clientId, requestId } = command;
    if (clientId === undefined || requestId === undefined) return this.execute(command, index);
    const last = this.#sessions.get(clientId);
    if (last?.requestId === requestId) return last.outcome;
    if (last && requestId < last.requestId) return { result: 'stale_request', held: this.get(command.key) };
    const outcome = this.execute(command, index);
    this.#sessions.set(clientId, { requestId, outcome });
    return outcome;
  }
  // ANCHOR_END: raft-apply

  // ANCHOR: raft-execute
  /**
   * Carries out a command. `sameJson` decides whether two values are equal, and only a string can be appended to.
   *
   * @param version the index of its log entry
   */
  execute({ op = 'put', key, value, expected }: Command, version: number): Outcome {
    // @exercise 10 execute
    const held = this.get(key);
    switch (op) {
      case 'put':
        return this.#write(key, { value, exists: true, version });
      case 'delete':
        return this.#write(key, { value: null, exists: false, version });
      case 'cas': {
        const fits = expected === null ? !held.exists : held.exists && sameJson(held.value, expected);
        return fits ? this.#write(key, { value, exists: true, version }) : { result: 'mismatch', held };
      }
      case 'append': {
        const text = held.exists ? held.value : '';
        if (typeof text !== 'string') return { result: 'mismatch', held };
        return this.#write(key, { value: text + value, exists: true, version });
      }
    }
  }
  // ANCHOR_END: raft-execute

  #write(key: string, held: Held): Outcome {
    if (held.exists) this.#held.set(key, held);
    else this.#held.delete(key);
    return { result: 'done', held };
  }
}
