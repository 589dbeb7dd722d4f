import type { Completed, Operation } from './history.ts';

/**
 * What a correct service does if it handles one request at a time: the sequential specification that a
 * concurrent history is compared with. States, inputs, and outputs are immutable plain data.
 */
export interface Model<State, Input, Output> {
  /** The state of each part (see `partition`) before the first operation. */
  readonly initial: State;
  /**
   * Carries out an operation.
   * @param output the response, or undefined if the outcome is unknown: then any response is right
   * @returns the state after it, or REJECTED if no correct service responds like this in this state
   */
  step(state: State, input: Input, output: Output | undefined): State | typeof REJECTED;
  /** Two states are equal if their keys are. */
  key(state: State): string;
  /**
   * Names the part of the state that the operation is about. Operations on different parts never affect each
   * other.
   */
  partition(input: Input): string;
  /**
   * The operation in a learner's words: `put x=3`, `get x -> 1`. Without an output, just the request:
   * `get x`.
   */
  describe(input: Input, output: Output | undefined): string;
  /**
   * Leaves out operations whose outcome is unknown and that can't have caused any response. That never
   * changes a verdict, but it saves the search from trying them everywhere.
   * @param operations the operations of one part
   */
  relevant?(operations: readonly Operation<Input, Output>[]): readonly Operation<Input, Output>[];
  /** Tells a person why responses contradict each other. Without it, explanations only list them. */
  summarize?(contradiction: Contradiction<Input, Output>): string | undefined;
  /** The other operations that might have written what the contradicting ones saw. */
  writers?(contradiction: Contradiction<Input, Output>): Operation<Input, Output>[];
}

/** No correct service would respond like this. */
export const REJECTED: unique symbol = Symbol('rejected');

/** Operations whose responses can't all be right, no matter what happened to the other operations. */
export interface Contradiction<Input, Output> {
  /** None of them can be left out. */
  readonly operations: readonly Completed<Input, Output>[];
  /** The operation whose response arrived last. */
  readonly last: Completed<Input, Output>;
  /** Every operation in the part. */
  readonly all: readonly Operation<Input, Output>[];
}
