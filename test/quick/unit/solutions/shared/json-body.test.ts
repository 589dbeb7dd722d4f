import { expect, test } from 'vitest';
import { sameJson } from '../../../../../solutions/shared/json-body.ts';

test('a task with -0 in its data can be posted again after a restart of the broker', () => {
  const posted = JSON.parse('{"price": [-0]}');
  const fromJournal = JSON.parse(JSON.stringify(posted));
  expect(sameJson(fromJournal, posted)).toBe(true);
});
