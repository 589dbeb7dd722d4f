import * as fc from 'fast-check';
import {
  type CallResults,
  type FunctionDescription,
  float,
  type HintFor,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import { lookalikes, withLongPause } from '../../shared/inputs.ts';
import { command, crowd, lookUpAll, MACHINE, machine, viewOfMachine } from './state-machine.ts';

/** Values that differ only deep inside. */
const nested = [{ a: { b: 0 } }, { a: { b: false } }, { a: { b: null } }, { a: { c: 0 } }, { a: {} }];

/** Python reads 1.0 as a float, and TypeScript as 1, but all copies must agree. */
const numbers = [1, float(1), true, [1], [float(1)], { a: 1 }, { a: float(1) }];

/** Each value is compared with itself and with those that look almost the same. */
const comparisons = [nested, numbers, ...lookalikes].flatMap((few) =>
  few.flatMap((held) =>
    few.map((expected) => [
      { op: 'put', key: 'x', value: held },
      { op: 'cas', key: 'x', value: 'new', expected },
    ]),
  ),
);

const commands = fc.oneof(
  { weight: 9, arbitrary: fc.array(command, { minLength: 1, maxLength: 6 }) },
  { weight: 1, arbitrary: fc.subarray(comparisons, { minLength: 1 }).map((some) => some.flat()) },
);

/** More keys, and a longer text, than a node that saves memory would keep. A single request can have up to 1 MiB. */
const muchToKeep = [
  { op: 'put', key: 'x', value: 'a' },
  { op: 'append', key: 'x', value: 'b'.repeat(700_000) },
  { op: 'append', key: 'x', value: 'c'.repeat(700_000) },
  ...crowd.map((_, index) => ({ op: 'put', key: `key${index}`, value: index })),
];

const executions = (all: readonly { key: string }[]): TestCase => ({
  given: machine,
  calls: [
    ...all.map((each, index) => ({ of: 'machine', name: 'execute', args: [each, index + 1] })),
    ...lookUpAll(all),
  ],
});

/** The calls of `execute` that deleted a key. If there was no such key, nothing was deleted. */
function deletions({ calls }: CallResults, testCase: TestCase): number[] {
  const keys = new Set<unknown>();
  return testCase.calls.flatMap(({ args: [command] }, index) => {
    const { result, held } = calls[index]!.returned ?? {};
    const { key } = command as { key?: string };
    if (result !== 'done') return [];
    if (held?.exists) keys.add(key);
    return !held?.exists && keys.delete(key) ? [index] : [];
  });
}

const hintFor: HintFor = (seen, expected, { calls }, [, index]) => {
  const [result, right] = [seen, expected].map((outcome) => outcome.calls[Number(index)]!.returned?.result);
  const { probe, args } = calls[Number(index)]!;
  const { op, expected: value } = args[0] as { op?: string; expected?: unknown };
  if (probe) return '#key-changed';
  if (result === undefined) return undefined;
  if (result === 'mismatch' && right === 'mismatch') return '#mismatch';
  if (op === 'append') return '#append';
  if (op === 'delete' && result === right) return '#deleted';
  if (op === undefined) return '#no-op';
  if (result === right) return undefined;
  if (op !== 'cas') return '#always-fits';
  return value === null ? '#expects-nothing' : '#compare-and-set';
};

export const execute: FunctionDescription = {
  id: 'execute',
  exercise: 'execute',
  file: MACHINE,
  property: '`execute` changes a key only if the command fits what it holds',
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  parameters: ['command'],
  testCases: withLongPause(commands.map((all) => executions(all as { key: string }[]))),
  largest: executions(muchToKeep),
  view: (outcome, testCase) => viewOfMachine(outcome, deletions(outcome, testCase)),
  hintFor,
  facts: ({ calls }) => ({
    'in all':
      calls.length > crowd.length
        ? `"x" grows to 1.4 MB, and then ${crowd.length} other keys are written`
        : undefined,
  }),
};
