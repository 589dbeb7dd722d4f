import { expect, test } from 'vitest';
import { buildProgram } from '../../../../../src/cli/program/program.ts';
import { suggestCommand } from '../../../../../src/cli/program/suggest-command.ts';
import { nearest } from '../../../../../src/machine/nearest.ts';

const program = buildProgram(async () => {});

test.each([
  ['verfy --watch', 'dsc verify --watch'],
  ['strat 1', 'dsc start 1'],
  ['Stauts', 'dsc status'],
  ['up', 'dsc start'],
  ['completoin', 'dsc completion <shell>'],
  ['up 3', 'dsc start 3'],
  ['down', 'dsc stop'],
  ['ps', 'dsc status'],
  ['restart node2', 'dsc chaos restart node2'],
  ['kill', 'dsc chaos kill <node>'],
  ['solve', 'dsc solution'],
  ['docs', 'dsc book'],
  ['progress --json', 'dsc list --json'],
  ['report', 'dsc list'],
  ['menu', 'dsc'],
  ['xyzzy', undefined],
])('instead of "dsc %s" it suggests "%s"', (typed, suggested) => {
  expect(suggestCommand(program, typed.split(' '))).toBe(suggested);
});

test.each([
  ['echo', 'echo-comes-back'],
  ['says-it-is-their', 'says-it-is-there'],
  ['sesion-4', 'session-4'],
  ['ec', undefined],
  ['something-else-entirely', undefined],
])('the nearest name to "%s" is %s', (typed, name) => {
  expect(nearest(typed, ['echo-comes-back', 'says-it-is-there', 'session-4', 'session-5'])).toBe(name);
});
