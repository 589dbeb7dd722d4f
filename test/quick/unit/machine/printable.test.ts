import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { printable } from '../../../../src/machine/printable.ts';

const paint = new Chalk({ level: 1 });

test('text, tabs, and both kinds of line breaks stay as they are', () => {
  const text = 'café ✔ 你好\tone\ntwo\r\nthree\r';
  expect(printable(text, false)).toBe(text);
});

test('colors stay only if color is wanted', () => {
  const text = `${paint.bold.red('no')} ${paint.dim('line\r')}`;
  expect(printable(text, true)).toBe(text);
  expect(printable(text, false)).toBe('no line\r');
});

test('styles that can hide text are left out', () => {
  expect(printable('\x1b[8ma\x1b[30;40mb\x1b[38;5;0mc\x1b[1;8md', true)).toBe('abcd');
});

test("leaving out a style can't put another sequence together", () => {
  expect(printable('\x1b\x1b[8m]52;c;x\x07 \x1b[\x1b[8m2J', true)).toBe(
    String.raw`\u001b]52;c;x\u0007 \u001b[2J`,
  );
});
