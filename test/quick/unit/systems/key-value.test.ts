import { expect, test } from 'vitest';
import { readBody } from '../../../../src/systems/bodies.ts';
import { changeWords } from '../../../../src/systems/key-value.ts';

test.each([
  [{ value: 'one' }, 'a=one'],
  [{ value: 1 }, 'a=1'],
  [{ value: 'b=c' }, 'a=b=c'],
  [{ key: 'a=b', value: 'c' }, '"a=b"=c'],
  [{ value: '1' }, 'a="1"'],
  [{ value: null, deleted: true }, 'a deleted'],
  [{ op: 'cas', value: 2, expected: 1 }, 'a=2 if 1'],
  [{ op: 'cas', value: 2, expected: null }, 'a=2 if missing'],
])('%j is shown as %s', (change, words) => {
  expect(changeWords({ key: 'a', ...change })).toBe(words);
});

test.each(['null', '[]'])(
  "in a body that's cut off, a key that holds %s doesn't get another's value",
  (value) => {
    const body = readBody(`{"entries":[{"key":"a","value":${value}},{"key":"b","value":1},{"ke`);
    expect(body).toMatchObject({ key: 'a' });
    expect(body).not.toMatchObject({ value: 1 });
  },
);
