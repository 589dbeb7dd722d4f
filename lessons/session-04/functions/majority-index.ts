import * as fc from 'fast-check';
import { type FunctionDescription, type OneCall, oneCall } from '../../shared/functions.ts';
import { counter } from '../../shared/inputs.ts';
import { WRITE } from './inputs.ts';

interface Cluster extends OneCall<typeof WRITE, 'majorityIndex'> {
  /** The index of each node's last entry. */
  stored: number[];
}

export const majorityIndex: FunctionDescription<Cluster> = {
  id: 'majorityIndex',
  exercise: 'write',
  file: WRITE,
  property: '`majorityIndex` finds the last entry that a majority has',
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  testCases: fc
    .array(counter, { minLength: 3, maxLength: 7 })
    .map((stored) => ({ stored, ...oneCall({ of: WRITE, name: 'majorityIndex', args: [stored] }) })),
  hintFor: (yours, _ours, { stored, call }) => {
    const index = yours.of(call).returned!;
    if (!Number.isInteger(index)) return undefined;
    const count = stored.filter((last) => last >= index).length;
    const values = { index, nodes: stored.length, count };
    return { key: count > stored.length / 2 ? '#later-entry' : '#no-majority', values };
  },
};
