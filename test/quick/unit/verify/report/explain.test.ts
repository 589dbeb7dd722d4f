import { expect, test } from 'vitest';
import { CheckRecord } from '../../../../../src/verify/context/check-record.ts';
import { looksMissing } from '../../../../../src/verify/report/explain.ts';

test.each([
  ['a new route', '/stats', false, true],
  ['a route that has worked', '/tasks/t1', false, false],
  ['a fault', '/stats', true, false],
])("whether a 404 means that something isn't built yet: %s", (_, before, hasFault, isMissing) => {
  const record = new CheckRecord();
  const get = { from: 'client', to: 'broker', method: 'GET', body: '' };
  record.send({ ...get, path: before, status: 200 });
  if (hasFault) record.fault('broker killed');
  record.send({ ...get, path: '/tasks/t2', status: 404 });
  expect(looksMissing(record)).toBe(isMissing);
});
