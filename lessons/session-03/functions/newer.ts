import type { FunctionDescription } from '../../../src/verify/authoring.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { entries, MERGE } from './inputs.ts';

export const newer: FunctionDescription = {
  id: 'newer',
  file: MERGE,
  property: '`newer` keeps the higher version',
  chapter: 'data-store/05-cap-theorem.md#copies',
  records: RING_RECORDS,
  testCases: entries.map((args) => ({ calls: [{ of: MERGE, name: 'newer', args }] })),
};
