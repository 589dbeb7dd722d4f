import type { Arbitrary } from 'fast-check';
import type { Broken, Hints, Property } from '../check.ts';
import type { CallResults, Scenario } from './scenario.ts';

/**
 * One of the functions that learners write, and how to find out whether it does what its docstring says. It's
 * called with generated inputs, and its outcomes are compared with those of the course's own solution.
 */
export interface FunctionCheck extends Property {
  /** The function's name, as it's spelled in the learner's language. */
  id: string;
  /**
   * The id of the exercise in which it's written. Absent if the course provides the function, which learners
   * can still change.
   */
  exercise?: string;
  /** Its file, without an extension: `messaging/retry`. */
  file: string;
  /** The inputs to try: only what can really happen, because a correct solution can rely on that. */
  scenarios: Arbitrary<Scenario>;
  /** The largest input that the contract allows. It's tried once, because only it reveals slow algorithms. */
  largest?: Scenario;
  /**
   * What's wrong with an outcome, if anything. It's for what a comparison can't judge, such as random
   * results.
   */
  violation?: (outcome: CallResults, scenario: Scenario) => Violation | undefined;
  /**
   * Help that fits what went wrong better than `hints`, if a comparison found it.
   *
   * @param path where the first difference is: `['effects', 'persist']`
   */
  hintsFor?: (
    seen: CallResults,
    expected: CallResults,
    scenario: Scenario,
    path: readonly string[],
  ) => Hints | undefined;
  /**
   * The parts of an outcome to compare, without anything that the contract, the task, and the docstring leave
   * open. By default, what each call returns or throws, or nothing if there's a `fault`.
   */
  view?: (outcome: CallResults, scenario: Scenario) => unknown;
}

/**
 * What's wrong, as a sentence in two parts: "majorityIndex([3, 1]) should return 1", and "yours returns 3".
 */
export type Violation = Pick<Broken, 'expected' | 'seen' | 'hints'>;
