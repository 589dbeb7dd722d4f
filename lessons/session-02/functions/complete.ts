import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { orRarely } from '../../shared/inputs.ts';
import { broker } from './broker.ts';
import { amongMany, inSteps } from './broker-scenarios.ts';
import { requests } from './random-requests.ts';

/** A worker reports another result under the same lease. The broker can take that for a repeat, or refuse it. */
const reportsTwice = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'complete', 'a', 'a:1', 'first'],
  [3, 'complete', 'a', 'a:1', 'second'],
]);

export const complete: FunctionDescription = {
  ...broker,
  id: 'complete',
  exercise: 'settle',
  promise: '`complete` accepts a result only from the worker that holds the task, and puts up with repeats',
  chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
  scenarios: orRarely([reportsTwice], requests(['enqueue', 'lease', 'complete'])),
  largest: amongMany(['enqueue', 'lease', 'complete']),
  rules: {
    ...broker.rules,
    'keeps the first result': ({ calls }, scenario) =>
      scenario === reportsTwice &&
      calls.at(-1)!.returned.at(-1).result === 'second' && {
        expected: 'a completed task should keep its result if complete is called again',
        seen: 'yours replaces it',
        hint: '#replaced-result',
      },
  },
  // The contract doesn't say how to respond to a second result.
  view: (outcome, scenario) => (scenario === reportsTwice ? {} : broker.view(outcome, scenario)),
};
