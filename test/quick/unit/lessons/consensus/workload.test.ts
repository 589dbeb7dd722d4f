import { expect, test } from 'vitest';
import { everyKindOfRequest } from '../../../../../lessons/consensus/workload.ts';
import {
  found,
  type KeyValueOutput,
  MISMATCH,
  MISSING,
} from '../../../../../src/verify/linearizability/key-value.ts';

const REFUSALS: [string, object, KeyValueOutput][] = [
  ['that the key has another value', { exists: true, value: 'x' }, found('x')],
  ['that its value is null', { exists: true, value: null }, found(null)],
  ["that there's no such key", { exists: false, value: null }, MISSING],
  ['nothing about the key', {}, MISMATCH],
];

test.each(REFUSALS)('a refused compare-and-set can say %s', (_, current, output) => {
  const input = { kind: 'cas', key: 'k', expected: 1, value: 2 } as const;
  const body = { error: 'mismatch', message: '', key: 'k', ...current };
  expect(everyKindOfRequest().read(input, { seq: 1, status: 409, headers: {}, body, ms: 0 })).toEqual(output);
});
