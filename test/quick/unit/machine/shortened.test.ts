import { expect, test } from 'vitest';
import { shortened } from '../../../../src/machine/shortened.ts';

test('a long text loses its middle, at any depth, and only once', () => {
  const place = '/a'.repeat(500);
  const short = shortened({ nodes: [{ printed: [`a${'x'.repeat(10_000)}z`], late: true }], place });
  const printed = [`a${'x'.repeat(399)} ... (9452 more characters) ... ${'x'.repeat(149)}z`];
  expect(short).toEqual({ nodes: [{ printed, late: true }], place });
  expect(shortened(short)).toEqual(short);
});

test('many short lines count as long', () => {
  expect(shortened('line\n'.repeat(100)).split('\n')).toHaveLength(7);
});
