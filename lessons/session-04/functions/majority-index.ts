import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/authoring.ts';
import { counter } from '../../shared/inputs.ts';
import { WRITE } from './inputs.ts';

export const majorityIndex: FunctionDescription = {
  id: 'majorityIndex',
  exercise: 'write',
  file: WRITE,
  property: '`majorityIndex` finds the last entry that a majority has',
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  testCases: fc
    .array(counter, { minLength: 3, maxLength: 7 })
    .map((stored) => ({ calls: [{ of: WRITE, name: 'majorityIndex', args: [stored] }] })),
  hintFor: ({ calls: [ended] }, _expected, { calls }) => {
    const [stored, index] = [calls[0]!.args[0] as number[], ended!.returned];
    const values = { index, nodes: stored.length, count: stored.filter((each) => each >= index).length };
    if (!Number.isInteger(index)) return undefined;
    return { key: values.count > stored.length / 2 ? '#later-entry' : '#no-majority', values };
  },
};
