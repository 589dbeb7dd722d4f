import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellWord } from '../../../../src/machine/shell-word.ts';

test('a shell reads every path as one word', () => {
  expect(['dsc-course', '/home/jörg/コース', 'a/b_c.d'].map((path) => shellWord(path))).toEqual([
    'dsc-course',
    '/home/jörg/コース',
    'a/b_c.d',
  ]);
  for (const path of [
    'my course',
    "it's",
    'a"b',
    '$HOME',
    '~',
    '*',
    'a;b',
    'a\\b',
    '`date`',
    '',
    'a\nb',
    '(x)',
  ]) {
    const read = execFileSync('sh', ['-c', `printf '<%s>' ${shellWord(path)}`], { encoding: 'utf8' });
    expect(read).toBe(`<${path}>`);
  }
});

test("on Windows, a path has no quotes or double ones, because cmd doesn't know single ones", () => {
  const paths = ['..\\dsc-course', 'C:\\Users\\Ann Lee\\course', "C:\\Users\\O'Neil"];
  expect(paths.map((path) => shellWord(path, 'win32'))).toEqual([paths[0], `"${paths[1]}"`, `"${paths[2]}"`]);
});
