import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  definitionOf,
  FAULTS,
  type Fault,
  type FaultKind,
  faultFunctions,
  parseFault,
} from '../../../../../src/stack/faults/fault.ts';
import { Faults } from '../../../../../src/stack/faults/faults.ts';
import { LedgerFile } from '../../../../../src/stack/faults/ledger-file.ts';
import { ProcessRuntime } from '../../../../../src/stack/process/runtime.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const NODES = ['node1', 'node2', 'node3'];

/** Examples of every kind of fault: what the user types, the fault, and its description. */
const TYPED: [string, Fault, string][] = [
  ['kill node2', { kind: 'kill', node: 'node2' }, 'node2 killed'],
  ['pause node2', { kind: 'pause', node: 'node2' }, 'node2 paused'],
  ['slow node2', { kind: 'slow', node: 'node2', share: 0.05 }, 'node2 slowed to 5% of a processor'],
  ['slow node2 0.5', { kind: 'slow', node: 'node2', share: 0.5 }, 'node2 slowed to 50% of a processor'],
  ['isolate node2', { kind: 'isolate', node: 'node2' }, 'node2 isolated'],
  [
    'partition node1|node2,node3',
    { kind: 'partition', groups: [['node1'], ['node2', 'node3']] },
    'node1 cut off from node2, node3',
  ],
  [
    'partition node1 node2',
    { kind: 'partition', groups: [['node1'], ['node2']] },
    'node1 cut off from node2',
  ],
  [
    'partition node1 node2 node3',
    { kind: 'partition', groups: [['node1'], ['node2'], ['node3']] },
    'node1 | node2 | node3 cut off from each other',
  ],
  ['cut node1 node2', { kind: 'cut', from: 'node1', to: 'node2' }, 'node1 cut off from node2 (one way)'],
  ['loss 30%', { kind: 'loss', share: 0.3 }, '30% of the messages between all nodes lost'],
  ['loss all 30%', { kind: 'loss', share: 0.3 }, '30% of the messages between all nodes lost'],
  [
    'loss node2 30%',
    { kind: 'loss', share: 0.3, node: 'node2' },
    '30% of the messages to and from node2 lost',
  ],
  [
    'delay 2s node1 node2',
    { kind: 'delay', ms: 2_000, node: 'node1', other: 'node2' },
    'messages between node1 and node2 delayed by 2000 ms',
  ],
];

test.each(TYPED)('dsc chaos %s', (line, fault, words) => {
  const [kind, ...args] = line.split(' ');
  const parsed = parseFault(kind as FaultKind, args, NODES);
  expect(parsed).toEqual(fault);
  expect(definitionOf(parsed).words(parsed)).toBe(words);
});

test('every kind of fault can be typed', () => {
  expect([...new Set(TYPED.map(([, { kind }]) => kind))].sort()).toEqual(Object.keys(FAULTS).sort());
});

test.each([
  ['kill', 'chaos-usage', 'dsc chaos kill <node>'],
  ['kill node9', 'unknown-node', 'dsc status shows the nodes.'],
  ['partition node1', 'chaos-usage', 'dsc chaos partition <node> "<node>,..."'],
  ['partition node1 node9', 'unknown-node', 'dsc status shows the nodes.'],
  ['cut node1', 'chaos-usage', 'dsc chaos cut <from> <to>'],
  ['cut node1 node1', 'chaos-usage', 'dsc chaos cut <from> <to>'],
  ['kill node1 node2', 'chaos-usage', 'dsc chaos kill <node>'],
  ['loss node1', 'chaos-usage', 'dsc chaos loss <share> [node] [other]'],
  ['loss 400%', 'bad-share', 'Write it like 30% or 0.3.'],
  ['delay 5h', 'bad-duration', 'Write it with a unit, like 500ms, 5s, or 2m.'],
])('dsc chaos %s is refused', (line, code, fix) => {
  const [kind, ...args] = line.split(' ');
  expect(() => parseFault(kind as FaultKind, args, NODES)).toThrow(
    expect.objectContaining({ code, fix, exitCode: 2 }),
  );
});

test('faults on links affect exactly the links that they name', () => {
  const rules = (fault: Fault) => {
    const definition = definitionOf(fault);
    return 'rules' in definition
      ? definition.rules(fault, NODES).map(({ from, to }) => `${from[4]}${to[4]}`)
      : [];
  };
  expect(rules({ kind: 'isolate', node: 'node2' })).toEqual(['12', '21', '23', '32']);
  expect(rules({ kind: 'cut', from: 'node1', to: 'node2' })).toEqual(['12']);
  expect(rules({ kind: 'partition', groups: [['node1'], ['node2', 'node3']] })).toEqual([
    '12',
    '13',
    '21',
    '31',
  ]);
  expect(rules({ kind: 'loss', share: 1 })).toHaveLength(6);
  expect(rules({ kind: 'delay', ms: 1, node: 'node1', other: 'node3' })).toEqual(['13', '31']);
});

test('a check injects every kind of fault by its name', async () => {
  const inject = faultFunctions(async (fault) => fault);
  const injected = await Promise.all([
    inject.kill('node1'),
    inject.pause('node1'),
    inject.slow('node1', 0.2),
    inject.isolate('node1'),
    inject.partition([['node1'], ['node2']]),
    inject.cut('node1', 'node2'),
    inject.loss(0.5, 'node1', 'node2'),
    inject.delay(300, 'node1', 'node2'),
  ]);
  expect(injected).toEqual([
    { kind: 'kill', node: 'node1' },
    { kind: 'pause', node: 'node1' },
    { kind: 'slow', node: 'node1', share: 0.2 },
    { kind: 'isolate', node: 'node1' },
    { kind: 'partition', groups: [['node1'], ['node2']] },
    { kind: 'cut', from: 'node1', to: 'node2' },
    { kind: 'loss', share: 0.5, node: 'node1', other: 'node2' },
    { kind: 'delay', ms: 300, node: 'node1', other: 'node2' },
  ]);
  expect(injected.map(({ kind }) => kind).sort()).toEqual(Object.keys(FAULTS).sort());
});

test('a ledger of an older version does no harm', async () => {
  const home = await temporaryFolder();
  const paused = { id: 'a', at: 1, what: 'node2 paused', kind: 'pause', node: 'node2' };
  const ledger = () =>
    new Faults(new ProcessRuntime(home), undefined, NODES, new LedgerFile(home), async () => {}).ledger();
  await writeFile(join(home, 'faults.json'), JSON.stringify([paused]));
  expect(await ledger()).toEqual([paused]);
  const links = { id: 'b', at: 1, what: 'node1 isolated', kind: 'links' };
  await writeFile(join(home, 'faults.json'), JSON.stringify([paused, links]));
  expect(await ledger()).toEqual([]);
});
