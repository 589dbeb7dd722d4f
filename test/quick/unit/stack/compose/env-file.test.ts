import { expect, test } from 'vitest';
import { parseEnvFile } from '../../../../../src/stack/compose/env-file.ts';

const read = (value: string) => parseEnvFile('.env', `A=${value}`, { B: 'b' }).get('A')?.value;

test.each([
  [`'say "hi" to $B'`, 'say "hi" to $B'],
  [`"it's $B" # a comment`, "it's b"],
  ["'C:\\Users'", 'C:\\Users'],
  ["''", ''],
  ['cp  # a comment', 'cp'],
  [' # a comment', '# a comment'],
  ['a\t#b', 'a\t#b'],
])('%s is read as Compose reads it', (value, expected) => {
  expect(read(value)).toBe(expected);
});

test.each(['"say \\"hi\\""', "'it\\'s'", '"a\\nb"', '"not closed', '"a" "b"'])('%s is refused', (value) => {
  expect(() => read(value)).toThrow('.env:1');
});

test('a line that Windows PowerShell has appended is refused with its cause', () => {
  const text = `A=1\n${Buffer.from('B=2\r\n', 'utf16le')}`;
  expect(() => parseEnvFile('.env', text, {})).toThrow('.env:2: this line is in UTF-16');
});
