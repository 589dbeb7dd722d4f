import { expect, test } from 'vitest';
import { parseEnvFile } from '../../../../../src/stack/compose/env-file.ts';

const read = (value: string) => parseEnvFile('.env', `A=${value}`, { B: 'b' }).get('A')?.value;

test.each([
  [`'say "hi" to $B'`, 'say "hi" to $B'],
  [`"it's $B" # a comment`, "it's b"],
  ["'C:\\Users'", 'C:\\Users'],
  ["''", ''],
])('%s is read as Compose reads it', (value, expected) => {
  expect(read(value)).toBe(expected);
});

test.each(['"say \\"hi\\""', "'it\\'s'", '"a\\nb"', '"not closed', '"a" "b"'])('%s is refused', (value) => {
  expect(() => read(value)).toThrow('.env:1');
});
