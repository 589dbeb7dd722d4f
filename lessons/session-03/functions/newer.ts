import type { FunctionDescription, TestCase } from '../../shared/functions.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { entries } from './inputs.ts';

const FILE = 'store/partitioned/entry';

export const newer: FunctionDescription = {
  id: 'newer',
  file: FILE,
  property: '`newer` keeps the higher version',
  chapter: 'data-store/05-cap-theorem.md#copies',
  records: RING_RECORDS,
  testCases: entries.map(([a, b]): TestCase => ({ calls: [{ of: FILE, name: 'newer', args: [a!, b!] }] })),
};
