// The replicated state: the keys, and each client's latest request with its result.

import { type Fields, isObject } from '../shared/json.ts';
import type { Command, Entry } from './messages.ts';

export type Outcome = { status: number; body: Fields };
type Item = { value: unknown; version: number };

export class Machine {
  readonly #items = new Map<string, Item>();
  readonly #latest = new Map<string, { requestId: number; outcome: Outcome }>();

  read(key: string): Outcome {
    const item = this.#items.get(key);
    if (item) return { status: 200, body: { key, ...item } };
    return { status: 404, body: { error: 'no_such_key', message: "There's no such key.", key, version: 0 } };
  }

  apply({ index, command }: Entry): Outcome | undefined {
    if (!command) return undefined;
    const { clientId, requestId } = command;
    if (clientId === undefined || requestId === undefined) return this.#execute(command, index);
    const latest = this.#latest.get(clientId);
    if (latest?.requestId === requestId) return latest.outcome;
    if (latest && latest.requestId > requestId) {
      return {
        status: 409,
        body: { error: 'stale_request', message: 'This client has made a later request.' },
      };
    }
    const outcome = this.#execute(command, index);
    this.#latest.set(clientId, { requestId, outcome });
    return outcome;
  }

  #execute({ op, key, value = null, expected = null }: Command, version: number): Outcome {
    const item = this.#items.get(key);
    if (op === 'delete') {
      this.#items.delete(key);
      return { status: 200, body: { key, version } };
    }
    if (op === 'cas' && !matches(item, expected)) return mismatch(key, item);
    if (op === 'append' && item && typeof item.value !== 'string') return mismatch(key, item);
    this.#items.set(key, { value: op === 'append' ? `${item?.value ?? ''}${value}` : value, version });
    return this.read(key);
  }
}

function matches(item: Item | undefined, expected: unknown): boolean {
  return expected === null ? !item : item !== undefined && canonical(item.value) === canonical(expected);
}

function canonical(value: unknown): string {
  const sorted = (fields: Fields) =>
    Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
  return JSON.stringify(value, (_, child) => (isObject(child) ? sorted(child) : child));
}

function mismatch(key: string, item: Item | undefined): Outcome {
  const current = { key, value: null, version: 0, ...item, exists: item !== undefined };
  return { status: 409, body: { error: 'mismatch', message: 'The key has a different value.', ...current } };
}
