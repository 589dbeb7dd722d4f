import type { UncheckedJson } from '../../../machine/json.ts';
import type { Answer } from '../test-case.ts';

/**
 * Chooses a fake's answers, as described at `Special`.
 * @returns a function for each call of the fake; `at` is in ms since the test case began
 */
export function answersOf(answers: readonly Answer[]): (args: unknown[], at: number) => Answer | undefined {
  const conditional = answers.filter(({ when, until }) => when !== undefined || until !== undefined);
  const inOrder = answers.filter((answer) => !conditional.includes(answer));
  const next = () => (inOrder.length > 1 ? inOrder.shift() : inOrder[0]);
  return (args, at) =>
    conditional.find(({ when = [], until = Infinity }) => at < until && includes(args, when)) ?? next();
}

/** Whether a value contains everything in `wanted`. */
function includes(value: UncheckedJson, wanted: unknown): boolean {
  if (typeof wanted !== 'object' || wanted === null) return value === wanted;
  return Object.entries(wanted).every(([key, item]) => includes(value?.[key], item));
}
