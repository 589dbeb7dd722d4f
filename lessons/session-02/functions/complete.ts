import { orRarely } from '../../shared/inputs.ts';
import { type BrokerFunction, broker } from './broker.ts';
import { amongMany, inSteps, NEXT_MONTH, step } from './broker-test-cases.ts';
import { requests } from './random-requests.ts';

/** A worker reports another result under the same lease. The broker can take that for a repeat, or refuse it. */
const reportsTwice = inSteps(
  [
    step(0, 'enqueue', ['a', 1]),
    step(1, 'lease', ['w1']),
    step(2, 'complete', ['a', 'a:1', 'first']),
    step(3, 'complete', ['a', 'a:1', 'second']),
  ],
  {
    rulesOnly: true,
    inTheEnd: ({ returned: tasks }) =>
      tasks!.at(-1)!.result === 'second' && {
        expected: 'a completed task should keep its result if complete is called again',
        seen: 'replaces it',
        hint: '#replaced-result',
      },
  },
);

/** If the lease outlived the report, it would run out, and the task would be done again. */
const extendsAfterward = inSteps([
  step(0, 'enqueue', ['a', 1]),
  step(1, 'lease', ['w1']),
  step(2, 'complete', ['a', 'a:1', 'done']),
  step(3, 'extend', ['a', 'a:1'], {
    rule: ({ returned: task }) =>
      task?.status === 'completed' && {
        expected: 'complete should end the lease "a:1"',
        seen: 'keeps it, so it can still be extended',
        hint: '#lease-goes-on',
      },
  }),
]);

/** A month later, another task is done. Then the first one's worker and its producer repeat themselves. */
const repeatsLate = inSteps([
  step(0, 'enqueue', ['a', 1]),
  step(1, 'lease', ['w1']),
  step(2, 'complete', ['a', 'a:1', 'done']),
  step(NEXT_MONTH, 'enqueue', ['b', 2]),
  step(NEXT_MONTH + 1, 'lease', ['w2'], {
    rule: ({ returned: grant }) =>
      grant?.task?.id === 'a' && {
        expected: 'complete should end the lease "a:1"',
        seen: 'lets it run out, so the completed task is given out again',
        hint: '#lease-goes-on',
      },
  }),
  step(NEXT_MONTH + 2, 'complete', ['b', 'b:1', 'done']),
  step(NEXT_MONTH + 3, 'complete', ['a', 'a:1', 'done']),
  step(NEXT_MONTH + 4, 'enqueue', ['a', 1]),
]);

export const complete: BrokerFunction = {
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
};
