import type { FunctionDescription } from '../../../src/verify/authoring.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { entries } from './inputs.ts';

const FILE = 'store/partitioned/entry';

export const newer: FunctionDescription = {
  id: 'newer',
  file: FILE,
  property: '`newer` keeps the higher version',
  chapter: 'data-store/05-cap-theorem.md#copies',
  records: RING_RECORDS,
  testCases: entries.map((args) => ({ calls: [{ of: FILE, name: 'newer', args }] })),
};
