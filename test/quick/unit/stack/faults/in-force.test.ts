import { expect, test } from 'vitest';
import { definitionOf, type FaultKind, parseFault } from '../../../../../src/stack/faults/fault.ts';
import { stillApplying } from '../../../../../src/stack/faults/in-force.ts';

const STATES = {
  a: { status: 'running' },
  b: { status: 'paused' },
  c: { status: 'exited', exitCode: 1, signal: null },
} as const;

test.each([
  ['loss 100%; loss 0%', []],
  ['slow a; slow a 100%', []],
  ['slow a; slow a 50%', ['a slowed to 50% of a processor']],
  ['delay 1s a; delay 2s', ['messages between all nodes delayed by 2000 ms']],
  [
    'loss 30%; loss 0% b a; delay 0ms',
    ['30% of the messages between all nodes lost (except between a and b)'],
  ],
  ['isolate a; isolate b', ['a isolated', 'b isolated']],
  ['pause b; pause b', ['b paused']],
  ['pause c; slow c; kill c', ['c killed']],
  ['kill a; pause a', []],
])('after %s, this is in force: %j', (steps, expected) => {
  const nodes = Object.keys(STATES);
  const ledger = steps.split('; ').map((step, at) => {
    const [kind, ...words] = step.split(' ');
    const fault = parseFault(kind as FaultKind, words, nodes);
    return { ...fault, id: String(at), at, what: definitionOf(fault).words(fault) };
  });
  expect(stillApplying(ledger, nodes, STATES).map(({ what }) => what)).toEqual(expected);
});
