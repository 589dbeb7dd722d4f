import { stripVTControlCharacters } from 'node:util';
import widthOf from 'fast-string-width';
import { expect, test } from 'vitest';
import { optionLetter, rightLetter } from '../../../src/course/lessons/quiz.ts';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const COLUMNS = 50;

/** Lines that are too long for the terminal, except for commands to copy. */
function tooLong(output: string): string[] {
  const lines = stripVTControlCharacters(output).split(/\r?\n|\r/);
  return lines.filter((line) => widthOf(line) > COLUMNS && !/^ *(\$|(npx )?dsc) /.test(line));
}

const [check] = await loadChecks(1);

test.each([
  [['--help']],
  [['chaos', '--help']],
  [['list']],
  [['list', '1']],
  [['hint', check!.id]],
  [['book', '99']],
  [['verify', '--runtime', 'nothing']],
  [['book', 'commands', '--terminal']],
])('dsc %j wraps its text at 50 columns, but not in a pipe', async (words) => {
  const workspace = await createWorkspace(await temporaryFolder(), ['typescript']);
  const terminal = dscInTerminal(words, workspace, COLUMNS, { PAGER: '' });
  const { all } = await terminal.ended;
  expect(all).not.toBe('');
  expect(tooLong(all!)).toEqual([]);
  const { stdout, stderr } = await dsc(words, workspace);
  expect(tooLong(stdout + stderr)).not.toEqual([]);
});

test('a quiz wraps its questions, and a wrong answer gets no tick', async () => {
  const { quiz } = (await loadChapters()).find(({ name }) => name === '13-raft-leader-election')!;
  const right = rightLetter(quiz[0]!);
  const wrong = quiz[0]!.options.findIndex((_, index) => optionLetter(index) !== right);
  const terminal = dscInTerminal(['quiz', 'chapter-13'], await temporaryFolder(), COLUMNS);
  const asked = await terminal.shown('navigate');
  terminal.type('\x1b[B'.repeat(wrong));
  terminal.type('\r');
  const answered = await terminal.shown(`✖ ${optionLetter(wrong)})`);
  expect(answered).not.toContain('✔');
  const explained = await terminal.shown(`2/${quiz.length}`);
  expect(explained).toContain(`✔ ${right})`);
  expect([...tooLong(asked), ...tooLong(explained)]).toEqual([]);
  terminal.type('\x03');
  expect((await terminal.ended).exitCode).toBe(130);
});
