import type { Contradiction, KeyValueOperation } from './history.ts';
import { ABSENT, expectedState, type KeyState, type KeyValueInput, same, text } from './key-value.ts';

const MAX_WRITERS = 4;

/** The state before an operation, assuming that it took effect; undefined if several states are possible. */
export function stateFound({ input, response }: KeyValueOperation): KeyState | undefined {
  const output = response?.output;
  if (output?.kind === 'value') return { value: output.value };
  if (output?.kind === 'missing') return ABSENT;
  return input.kind === 'cas' && output?.kind !== 'mismatch' ? expectedState(input.expected) : undefined;
}

/**
 * The state after a write, assuming that it took effect; undefined if that depends on the state before it.
 */
export function stateLeft({ input, response }: KeyValueOperation): KeyState | undefined {
  if (response && response.output.kind !== 'done') return undefined;
  if (input.kind === 'delete') return ABSENT;
  return 'value' in input ? { value: input.value } : undefined;
}

/**
 * Leaves out the operations on a key whose outcome is unknown and that can't have caused any response. That never
 * changes a verdict, but it saves the search from trying them everywhere.
 *
 * Such a write matters only if another operation might have seen what it wrote. Any write can be behind a refusal
 * that doesn't name the key's value, but one write per refusal is enough, and the earliest ones will do.
 */
export function relevant(operations: readonly KeyValueOperation[]): readonly KeyValueOperation[] {
  const refused = operations.filter(({ response }) => response?.output.kind === 'mismatch');
  const expected = refused.map(({ input }) => expectedState((input as { expected: unknown }).expected));
  const states = [...expected, ...operations.flatMap((operation) => stateFound(operation) ?? [])];
  let spare = refused.length;
  const kept = operations
    .toSorted((a, b) => a.called - b.called)
    .filter(({ input, response }) => {
      if (response) return true;
      if (input.kind === 'get') return false;
      if (states.some((state) => mayLeadTo(input, state))) return true;
      return input.kind === 'cas' ? refused.length > 0 : spare-- > 0;
    });
  // The operations that were left out might have been the only reason to keep others.
  return kept.length === operations.length ? operations : relevant(kept);
}

/** Whether the key can have this state after the write, or after appends that follow it. */
function mayLeadTo(input: Exclude<KeyValueInput, { kind: 'get' }>, state: KeyState): boolean {
  switch (input.kind) {
    case 'append':
      return text(state).includes(input.text);
    case 'delete':
      return state === ABSENT || typeof state.value === 'string';
    default:
      return state !== ABSENT && text(state).startsWith(text({ value: input.value }));
  }
}

/**
 * The other operations that might have written what the contradicting ones saw: the latest writes that began before
 * the last response, or else the first one after it.
 */
export function writers({ operations, last, all }: Contradiction): KeyValueOperation[] {
  const states = operations.flatMap((operation) => stateFound(operation) ?? []);
  const wrote = (operation: KeyValueOperation) => {
    const { input } = operation;
    if (input.kind === 'append') return states.some((state) => text(state).includes(input.text));
    const left = stateLeft(operation);
    return left !== undefined && states.some((state) => same(state, left));
  };
  const latestFirst = all
    .filter((operation) => !operations.some((each) => each === operation) && wrote(operation))
    .sort((a, b) => b.called - a.called);
  const before = latestFirst.filter(({ called }) => called <= last.response.at);
  return before.length > 0 ? before.slice(0, MAX_WRITERS) : latestFirst.slice(-1);
}
