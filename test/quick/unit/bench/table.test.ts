import { expect, test } from 'vitest';
import { seconds, withLimit } from '../../../../bench/table.ts';

test.each([
  [600, { atMost: 600 }, '600 ms (limit: 600 ms)'],
  [600.4, { atMost: 600 }, '**600 ms** (limit: 600 ms)'],
  [600, { atLeast: 600 }, '600 ms (minimum: 600 ms)'],
  [599, { atLeast: 600 }, '**599 ms** (minimum: 600 ms)'],
  [Number.NaN, { atMost: 600 }, '**NaN s** (limit: 600 ms)'],
])('a figure is bold unless it meets its limit: %d and %o', (ms, limit, cell) => {
  expect(withLimit(ms, seconds, limit)).toBe(cell);
});
