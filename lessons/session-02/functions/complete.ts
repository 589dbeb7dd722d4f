import type { FunctionDescription } from '../../../src/verify/authoring.ts';
import { orRarely } from '../../shared/inputs.ts';
import { broker } from './broker.ts';
import { amongMany, inSteps, NEXT_MONTH } from './broker-test-cases.ts';
import { requests } from './random-requests.ts';

/** A worker reports another result under the same lease. The broker can take that for a repeat, or refuse it. */
const reportsTwice = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'complete', 'a', 'a:1', 'first'],
  [3, 'complete', 'a', 'a:1', 'second'],
]);

/** If the lease outlived the report, it would run out, and the task would be done again. */
const extendsAfterward = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'complete', 'a', 'a:1', 'done'],
  [3, 'extend', 'a', 'a:1'],
]);

/** A month later, another task is done. Then the first one's worker and its producer repeat themselves. */
const repeatsLate = inSteps([
  [0, 'enqueue', 'a', 1],
  [1, 'lease', 'w1'],
  [2, 'complete', 'a', 'a:1', 'done'],
  [NEXT_MONTH, 'enqueue', 'b', 2],
  [NEXT_MONTH + 1, 'lease', 'w2'],
  [NEXT_MONTH + 2, 'complete', 'b', 'b:1', 'done'],
  [NEXT_MONTH + 3, 'complete', 'a', 'a:1', 'done'],
  [NEXT_MONTH + 4, 'enqueue', 'a', 1],
]);

export const complete: FunctionDescription = {
  ...broker,
  id: 'complete',
  exercise: 'settle',
  property: '`complete` accepts a result only from the worker that holds the task, and puts up with repeats',
  chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
  testCases: orRarely(
    [reportsTwice, extendsAfterward, repeatsLate],
    requests(['enqueue', 'lease', 'complete']),
  ),
  largest: amongMany(['enqueue', 'lease', 'complete']),
  rules: {
    ...broker.rules,
    'ends the lease': ({ calls }, testCase) =>
      testCase === extendsAfterward &&
      calls[3]!.returned?.status === 'completed' && {
        expected: 'complete should end the lease "a:1"',
        seen: 'keeps it, so it can still be extended',
        about: 3,
        hint: '#lease-goes-on',
      },
    'is done for good': ({ calls }, testCase) =>
      testCase === repeatsLate &&
      calls[4]!.returned?.task?.id === 'a' && {
        expected: 'complete should end the lease "a:1"',
        seen: 'lets it run out, so the completed task is given out again',
        about: 4,
        hint: '#lease-goes-on',
      },
    'keeps the first result': ({ calls }, testCase) =>
      testCase === reportsTwice &&
      calls.at(-1)!.returned.at(-1).result === 'second' && {
        expected: 'a completed task should keep its result if complete is called again',
        seen: 'replaces it',
        hint: '#replaced-result',
      },
  },
  // The contract doesn't say how to respond to a second result.
  view: (outcome, testCase) => (testCase === reportsTwice ? {} : broker.view(outcome, testCase)),
};
