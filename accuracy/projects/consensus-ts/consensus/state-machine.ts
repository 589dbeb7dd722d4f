/** The keys and values that result from applying the log. After a restart, the log is applied again. */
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

const ABSENT: Held = { value: null, exists: false, version: 0 };

export class StateMachine {
  readonly #keys = new Map<string, Held>();
  /** By client: its latest request, and how that ended. */
  readonly #latest = new Map<string, { requestId: number; outcome: Outcome }>();

  /** What a key holds after the entries so far. */
  get(key: string): Held {
    return this.#keys.get(key) ?? ABSENT;
  }

  /**
   * Applies a committed entry. Every node has to get the same result from the same log. A command with a
   * `clientId` and a `requestId` takes effect only once. (Raft paper, section 8)
   *
   * @returns null if the entry has no command
   */
  apply({ index, command }: LogEntry): Outcome | null {
    if (command === null) return null;
    const { clientId, requestId } = command;
    if (clientId === undefined || requestId === undefined) return this.#execute(command, index);

    const latest = this.#latest.get(clientId);
    if (latest?.requestId === requestId) return latest.outcome;
    if (latest && requestId < latest.requestId)
      return { result: 'stale_request', held: this.get(command.key) };
    const outcome = this.#execute(command, index);
    this.#latest.set(clientId, { requestId, outcome });
    return outcome;
  }

  #execute({ op = 'put', key, value, expected }: Command, version: number): Outcome {
    const held = this.get(key);
    switch (op) {
      case 'put':
        return this.#write(key, value, version);
      case 'delete':
        this.#keys.delete(key);
        return { result: 'done', held: { ...ABSENT, version } };
      case 'cas': {
        const matches = expected === null ? !held.exists : sameJson(held.value, expected);
        return matches ? this.#write(key, value, version) : { result: 'mismatch', held };
      }
      case 'append': {
        const text = held.exists ? held.value : '';
        return typeof text === 'string'
          ? this.#write(key, text + value, version)
          : { result: 'mismatch', held };
      }
    }
  }

  #write(key: string, value: unknown, version: number): Outcome {
    const held = { value, exists: true, version };
    this.#keys.set(key, held);
    return { result: 'done', held };
  }
}
