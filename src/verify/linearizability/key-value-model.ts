/**
 * What a correct store does if it handles one request at a time: the sequential specification that a concurrent
 * history is compared with. Its keys are independent: each is a register with get, put, delete, compare-and-set, and
 * append. A delete can be `done` in any state, because a service doesn't have to say whether there was something to
 * delete. An append to a key that doesn't exist starts with an empty string.
 */
import type { KeyState, KeyValueInput, KeyValueOutput } from './key-value.ts';
import { ABSENT, expectedState, same, text } from './key-value.ts';

/** No correct store would respond like this. */
export const REJECTED: unique symbol = Symbol('rejected');

/**
 * Carries out an operation.
 * @param output the response, or undefined if the outcome is unknown: then any response is right
 * @returns the state after it, or REJECTED if no correct store responds like this in this state
 */
export function step(
  state: KeyState,
  input: KeyValueInput,
  output: KeyValueOutput | undefined,
): KeyState | typeof REJECTED {
  if (output && !isRight(state, input, output)) return REJECTED;
  if (output && output.kind !== 'done') return state;
  switch (input.kind) {
    case 'get':
      return state;
    case 'put':
      return { value: input.value };
    case 'delete':
      return ABSENT;
    case 'cas':
      return same(state, expectedState(input.expected)) ? { value: input.value } : state;
    case 'append':
      return { value: text(state) + input.text };
  }
}

/** Whether a correct store could respond like this in this state. */
function isRight(state: KeyState, input: KeyValueInput, output: KeyValueOutput): boolean {
  if (input.kind === 'cas' && same(state, expectedState(input.expected)) !== (output.kind === 'done'))
    return false;
  if (output.kind === 'value') return same(state, { value: output.value });
  return output.kind !== 'missing' || state === ABSENT;
}
