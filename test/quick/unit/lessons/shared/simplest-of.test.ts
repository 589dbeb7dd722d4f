import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { simplestOf } from '../../../../../lessons/shared/simplest-of.ts';

const kinds = [fc.integer({ min: 0, max: 2 }), fc.constantFrom(65_535, 2 ** 32, -(2 ** 32))];

test.each([
  { mistake: 'above 2', fails: (n: number) => n > 2, shown: 5 },
  { mistake: 'below -2', fails: (n: number) => n < -2, shown: -5 },
  { mistake: 'above 16 bits', fails: (n: number) => n > 65_535, shown: 100_000 },
  { mistake: 'from 32 bits on', fails: (n: number) => n >= 2 ** 32, shown: 2 ** 32 },
])('a mistake $mistake is shown with $shown', async ({ fails, shown }) => {
  const property = fc.asyncProperty(simplestOf(...kinds), async (n) => !fails(n));
  await expect(fc.assert(property, { seed: 1 })).rejects.toThrow(`Counterexample: [${shown}]`);
});

test('it draws the same values as oneof', async () => {
  const usual = await fc.sample(fc.oneof({ withCrossShrink: true }, ...kinds), { seed: 1 });
  expect(await fc.sample(simplestOf(...kinds), { seed: 1 })).toEqual(usual);
});
