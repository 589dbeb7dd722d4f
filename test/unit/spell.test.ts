import { expect, test } from 'vitest';
import { spellValue } from '../../src/verify/functions/spell-value.ts';

test('values that are not the same never look the same', () => {
  expect(spellValue({ a: -0 }, { language: 'typescript' })).toBe('{a: -0}');
  expect(spellValue(['Zo\u00eb', 'Zoe\u0308'], { language: 'python' })).toBe('["Zoë", "Zoe\\u0308"]');
});
