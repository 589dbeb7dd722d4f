import * as fc from 'fast-check';
import type { Command } from '../../../solutions/consensus/messages.ts';
import { type CaseResults, type FunctionDescription, float, type HintFor } from '../../shared/functions.ts';
import { lookalikes, withLongPause } from '../../shared/inputs.ts';
import type { MachineCase, Operation } from './state-machine.ts';
import { command, crowd, isOperation, lookUpAll, MACHINE, machine, viewOfMachine } from './state-machine.ts';

/** Values that differ only deep inside. */
const nested = [{ a: { b: 0 } }, { a: { b: false } }, { a: { b: null } }, { a: { c: 0 } }, { a: {} }];

/** Python reads 1.0 as a float, and TypeScript as 1, but all copies must agree. */
const numbers = [1, float(1), true, [1], [float(1)], { a: 1 }, { a: float(1) }];

/** Each value is compared with itself and with those that look almost the same. */
const comparisons = [nested, numbers, ...lookalikes].flatMap((few) =>
  few.flatMap((held) =>
    few.map((expected): Command[] => [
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
const muchToKeep: Command[] = [
  { op: 'put', key: 'x', value: 'a' },
  { op: 'append', key: 'x', value: 'b'.repeat(700_000) },
  { op: 'append', key: 'x', value: 'c'.repeat(700_000) },
  ...crowd.map((_, index): Command => ({ op: 'put', key: `key${index}`, value: index })),
];

const executions = (all: readonly Command[]): MachineCase => ({
  given: machine,
  calls: [
    ...all.map(
      (command, index): Operation => ({
        of: 'machine',
        name: 'execute',
        args: [command, index + 1],
        command,
      }),
    ),
    ...lookUpAll(all),
  ],
});

/** The calls of `execute` that deleted a key. If there was no such key, nothing was deleted. */
function deletions(results: CaseResults, { calls }: MachineCase): Operation[] {
  const keys = new Set<string>();
  return calls.filter(isOperation).filter((call) => {
    const { result, held } = results.of(call).returned ?? {};
    if (result !== 'done') return false;
    if (held?.exists) keys.add(call.command.key);
    return !held?.exists && keys.delete(call.command.key);
  });
}

const hintFor: HintFor<MachineCase> = (yours, ours, _testCase, { call }) => {
  if (!isOperation(call)) return '#key-changed';
  const result = yours.of(call).returned?.result;
  const right = ours.of(call).returned?.result;
  const { op, expected: value } = call.command;
  if (result === undefined) return undefined;
  if (result === 'mismatch' && right === 'mismatch') return '#mismatch';
  if (op === 'append') return '#append';
  if (op === 'delete' && result === right) return '#deleted';
  if (op === undefined) return '#no-op';
  if (result === right) return undefined;
  if (op !== 'cas') return '#always-fits';
  return value === null ? '#expects-nothing' : '#compare-and-set';
};

export const execute: FunctionDescription<MachineCase> = {
  id: 'execute',
  exercise: 'execute',
  file: MACHINE,
  property: '`execute` changes a key only if the command fits what it holds',
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  parameters: ['command'],
  testCases: withLongPause(commands.map(executions)),
  largest: executions(muchToKeep),
  view: (results, testCase) => viewOfMachine(results, testCase, deletions(results, testCase)),
  hintFor,
  facts: ({ calls }) => ({
    'in all':
      calls.length > crowd.length
        ? `"x" grows to 1.4 MB, and then ${crowd.length} other keys are written`
        : undefined,
  }),
};
