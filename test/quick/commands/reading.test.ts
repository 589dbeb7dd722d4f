import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rightLetter } from '../../../src/course/lessons/quiz.ts';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ListOutput, QuizOutput } from '../../support/outputs.ts';
import { inSession8 } from '../../support/reader.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('without a terminal, a quiz shows its questions but not the answers', async () => {
  const shown = await dsc(['quiz', 'chapter-2'], await temporaryFolder());
  expect(shown.stdout).toContain('1. Which of these can be done twice without harm?');
  expect(shown.stdout).not.toContain('idempotent.');
  const { chapter, questions } = json<QuizOutput>(
    await dsc(['quiz', 'ch02', '--json'], await temporaryFolder()),
  );
  expect(chapter).toBe('02-message-passing');
  expect(Object.keys(questions[0]!)).toEqual(['id', 'ask', 'options']);
});

test('answers are graded and explained, and the best result is kept', async () => {
  const workspace = join(await temporaryFolder(), 'course');
  await createWorkspace(workspace, ['typescript']);
  const [first] = await loadChapters();
  const right = first!.quiz.map(rightLetter).join('');
  const wrong = right.replace(/^./, (letter) => (letter === 'a' ? 'b' : 'a'));
  const best = json(await dsc(['quiz', 'chapter-1', '--answers', right, '--json'], workspace));
  expect(best).toMatchObject({ right: right.length, of: right.length });
  const worse = await dsc(['quiz', 'chapter-1', '--answers', wrong], workspace);
  expect(worse.stdout).toContain(`${right.length - 1} of ${right.length} right.`);
  const { quizzes } = json<ListOutput>(await dsc(['list', '--json'], workspace));
  expect(quizzes).toEqual({ '01-what-is-ds': { right: right.length, of: right.length } });
});

test.each(['8', 'session-8'])('%s means a session to the book and the quiz, too', async (session) => {
  const folder = await temporaryFolder();
  const book = await dsc(['book', session, '--terminal'], folder);
  expect(book.stdout).toMatch(/^[^\n]*What Is Consensus\?\n.*Chapters in session 8:/s);
  const quiz = await dsc(['quiz', session], folder);
  expect(quiz.stdout).toMatch(/^Quizzes in session 8:.*Answer with: dsc quiz chapter-11 /s);
});

test("a session's quiz is that one's, even in another session", async () => {
  const { stdout } = await dsc(['quiz', 'session-3'], await inSession8());
  expect(stdout).toMatch(/^Quizzes in session 3:.*Answer with: dsc quiz chapter-4 /s);
});

test('too few answers, or an unknown chapter, are usage errors', async () => {
  const few = await dsc(['quiz', 'chapter-1', '--answers', 'ab'], await temporaryFolder());
  expect(few.exitCode).toBe(2);
  expect(few.stderr).toContain('--answers has 2 letters');
  expect((await dsc(['quiz', '99'], await temporaryFolder())).exitCode).toBe(2);
  expect((await dsc(['book', '99'], await temporaryFolder())).exitCode).toBe(2);
  expect((await dsc(['book', '--port', '70000'], await temporaryFolder())).exitCode).toBe(2);
});

test('a chapter can be read in the terminal, in the requested language', async () => {
  const python = await dsc(
    ['book', 'chapter-2', '--terminal', '--with-solution', '--lang', 'py'],
    await temporaryFolder(),
  );
  expect(python.stdout).toContain('def backoff_ms');
  expect(python.stdout).not.toMatch(/backoffMs\(|\{\{#|<div|\{ #/);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
  expect(python.stdout).not.toMatch(/\x1b/);
  const section = await dsc(['book', 'chapter-2#duplicates', '--terminal'], await temporaryFolder());
  expect(section.stdout).toMatch(/^Deduplication\n/);
  expect(section.stdout).not.toContain('Exactly once, and its limits');
});

test('with colors, code is highlighted', async () => {
  const env = { FORCE_COLOR: '1', NO_COLOR: '' };
  const { stdout } = await dsc(['book', 'chapter-1', '--terminal'], await temporaryFolder(), env);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences begin with one
  expect(stdout).toMatch(/\x1b\[\d+m(const|return)\x1b/);
});

test("in the terminal, a chapter has the folder's language, and leaves out the code that the learner writes", async () => {
  const { stdout } = await dsc(['book', 'chapter-2', '--terminal'], await inSession8());
  expect(stdout).toContain('backoff_ms');
  expect(stdout).not.toContain('def backoff_ms');
});

test("in a terminal, the quiz asks the session's open chapters, explains each answer, and saves the scores", async () => {
  const workspace = await inSession8();
  const [first, second] = (await loadChapters()).slice(11, 13);
  const right = first!.quiz.map((question) => `${rightLetter(question)}) `);
  const wrong = second!.quiz.map((question) => (rightLetter(question) === 'a' ? 'b) ' : 'a) '));
  answerWith(...right, ...wrong);
  const { ended, screen } = atKeyboard(['quiz'], workspace);
  expect(await ended).toBe(0);
  expect(screen().match(/✖/g)).toHaveLength(wrong.length);
  expect((await readProgress(workspace)).quizzes).toEqual({
    '11-what-is-consensus': { right: 2, of: 6 },
    [first!.name]: { right: right.length, of: right.length },
    [second!.name]: { right: 0, of: wrong.length },
  });
});

test('a better result replaces an earlier one, and answers can be in capitals, with commas', async () => {
  const workspace = await inSession8();
  const { name, quiz } = (await loadChapters())[10]!;
  await dsc(['quiz', 'chapter-11', '--answers', quiz.map(rightLetter).join(', ').toUpperCase()], workspace);
  expect((await readProgress(workspace)).quizzes[name]).toEqual({ right: quiz.length, of: quiz.length });
});
