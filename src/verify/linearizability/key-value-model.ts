import {
  ABSENT,
  expectedState,
  type KeyState,
  type KeyValueInput,
  type KeyValueOutput,
  same,
  stateKey,
  text,
} from './key-value.ts';
import { relevant, writers } from './key-value-causes.ts';
import { explainContradiction } from './key-value-explanation.ts';
import { describe } from './key-value-words.ts';
import { type Model, REJECTED } from './model.ts';

/**
 * A store of independent keys: each is a register with get, put, delete, compare-and-set, and append. A
 * delete can be `done` in any state, because a service doesn't have to say whether there was something to
 * delete. An append to a key that doesn't exist starts with an empty string.
 */
export const keyValueModel: Model<KeyState, KeyValueInput, KeyValueOutput> = {
  initial: ABSENT,
  key: stateKey,
  partition: ({ key }) => key,
  describe,
  relevant,
  summarize: explainContradiction,
  writers,

  step(state, input, output) {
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
  },
};

/** Whether a correct store could respond like this in this state. */
function isRight(state: KeyState, input: KeyValueInput, output: KeyValueOutput): boolean {
  if (input.kind === 'cas' && same(state, expectedState(input.expected)) !== (output.kind === 'done'))
    return false;
  if (output.kind === 'value') return same(state, { value: output.value });
  return output.kind !== 'missing' || state === ABSENT;
}
