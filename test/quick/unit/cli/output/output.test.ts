import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { colorLevel } from '../../../../../src/cli/context.ts';
import { exitCodeOf, renderError } from '../../../../../src/cli/output/error.ts';
import { renderTable } from '../../../../../src/cli/output/table.ts';
import { UserError } from '../../../../../src/machine/user-error.ts';

const PLAIN = { json: false, verbose: false, paint: new Chalk({ level: 0 }), width: Infinity, cwd: '/' };
const taken = new UserError('Port 8081 is in use.', {
  code: 'port-taken',
  why: 'Another one has it.',
  fix: 'dsc stop',
});

test('an error says what happened, why, and what to do, without a stack', () => {
  expect(renderError(taken, PLAIN)).toBe(
    '✖ Port 8081 is in use.\n  Why: Another one has it.\n  Fix: dsc stop',
  );
  expect(exitCodeOf(taken)).toBe(3);
});

test('with --verbose, the stack and its causes follow', () => {
  const error = new UserError('It broke.', { code: 'broke', cause: new RangeError('too far') });
  expect(renderError(error, { ...PLAIN, verbose: true })).toMatch(
    /It broke\..*Caused by: RangeError: too far/s,
  );
});

test('with --json an error is one line of JSON', () => {
  expect(JSON.parse(renderError(taken, { ...PLAIN, json: true }))).toEqual({
    error: { code: 'port-taken', what: 'Port 8081 is in use.', why: 'Another one has it.', fix: 'dsc stop' },
  });
});

test('an unexpected error is reported as a bug in dsc and exits with 4', () => {
  const error = new TypeError('x is not a function');
  expect(renderError(error, PLAIN)).toContain('TypeError: x is not a function');
  expect(exitCodeOf(error)).toBe(4);
});

test('columns line up with colors and wide characters', () => {
  const paint = new Chalk({ level: 1 });
  const [first, second, third] = renderTable([
    [paint.red('a'), 'x'],
    ['long', 'y'],
    ['你好', 'z'],
  ]);
  expect(first).toBe(`${paint.red('a')}     x`);
  expect(second).toBe('long  y');
  expect(third).toBe('你好  z');
});

test.each<[string, NodeJS.ProcessEnv, boolean | undefined, number]>([
  ['a terminal', {}, true, 1],
  ['a pipe', {}, undefined, 0],
  ['NO_COLOR', { NO_COLOR: '1' }, true, 0],
  ['an empty NO_COLOR', { NO_COLOR: '' }, true, 1],
  ['a dumb terminal', { TERM: 'dumb' }, true, 0],
  ['FORCE_COLOR on a pipe', { FORCE_COLOR: '1' }, undefined, 1],
  ['FORCE_COLOR=0 on a terminal', { FORCE_COLOR: '0' }, true, 0],
])('color with %s', (_name, env, isTTY, level) => {
  expect(colorLevel(env, isTTY)).toBe(level);
});
