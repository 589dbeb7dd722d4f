/** A request to a key-value store. Values are JSON. */
export type KeyValueInput =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'put'; readonly key: string; readonly value: unknown }
  | { readonly kind: 'delete'; readonly key: string }
  /** Compare-and-set; expected null means that the key must not exist. */
  | { readonly kind: 'cas'; readonly key: string; readonly expected: unknown; readonly value: unknown }
  | { readonly kind: 'append'; readonly key: string; readonly text: string };

/** What a response says about the key. */
export type KeyValueOutput =
  /** The write took effect. */
  | { readonly kind: 'done' }
  /** The key has this value: for a get, or a compare-and-set that was refused because of it. */
  | { readonly kind: 'value'; readonly value: unknown }
  /** There's no such key: for a get, a delete, or a compare-and-set that was refused because of it. */
  | { readonly kind: 'missing' }
  /** A compare-and-set was refused, and the response doesn't say which value the key has. */
  | { readonly kind: 'mismatch' };

export const DONE: KeyValueOutput = { kind: 'done' };
export const MISSING: KeyValueOutput = { kind: 'missing' };
export const MISMATCH: KeyValueOutput = { kind: 'mismatch' };

/** The response to a get that found something. */
export function found(value: unknown): KeyValueOutput {
  return { kind: 'value', value };
}

/** The content of a key. */
export type KeyState = { readonly value: unknown } | typeof ABSENT;

/** The key doesn't exist. */
export const ABSENT: unique symbol = Symbol('absent');

/** The state in which a compare-and-set takes effect. */
export function expectedState(expected: unknown): KeyState {
  return expected === null ? ABSENT : { value: expected };
}

export function same(a: KeyState, b: KeyState): boolean {
  return stateKey(a) === stateKey(b);
}

/**
 * JSON with the fields of each object in alphabetical order. A key that doesn't exist gets the empty string,
 * which isn't JSON.
 */
export function stateKey(state: KeyState): string {
  return state === ABSENT ? '' : canonical(state.value);
}

/** JSON that's identical for equal values. */
export function canonical(value: unknown): string {
  if (typeof value !== 'object') return JSON.stringify(value);
  return JSON.stringify(value, (_name, inner) =>
    inner !== null && typeof inner === 'object' && !Array.isArray(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
}

/** A key's value as the string that an append extends: empty if the key is absent, and JSON if it isn't a string. */
export function text(state: KeyState): string {
  if (state === ABSENT) return '';
  return typeof state.value === 'string' ? state.value : canonical(state.value);
}
