import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findPage } from '../../../src/book/pages/list-pages.ts';
import { bookCommand } from '../../../src/cli/output/book-command.ts';
import { rightLetter } from '../../../src/course/lessons/quiz.ts';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { readProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { dsc, json } from '../../support/dsc.ts';
import { PASSED } from '../../support/outcomes.ts';
import type { ListOutput, QuizOutput, StartOutput } from '../../support/outputs.ts';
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

/** A course folder in session 8, where the quiz of its first chapter is answered. */
async function inSession8(): Promise<string> {
  const workspace = await createWorkspace(await temporaryFolder(), ['python']);
  await updateProgress(workspace, (progress) => {
    progress.session = 8;
    progress.quizzes = { '11-what-is-consensus': { right: 2, of: 6 } };
  });
  return workspace;
}

test("without a chapter, the quiz asks what the session's learner hasn't answered, chapter by chapter", async () => {
  const workspace = await inSession8();
  const piped = (await dsc(['quiz'], workspace)).stdout;
  expect(piped).toMatch(/dsc quiz chapter-11 +What Is Consensus\? \(2 of 6 right\)/);
  expect(piped).toContain('Answer with: dsc quiz chapter-12 --answers');
  expect(json<QuizOutput>(await dsc(['quiz', '--json'], workspace)).chapter).toBe('12-raft-algorithm');
  for (const [number, { quiz }] of [...(await loadChapters()).entries()].slice(11, 13))
    await dsc(['quiz', `chapter-${number + 1}`, '--answers', quiz.map(rightLetter).join('')], workspace);
  const again = (await dsc(['quiz'], workspace)).stdout;
  expect(again).toContain("You've answered every quiz in session 8");
  expect(again).not.toContain('Answer with');
});

test('without a chapter, the book opens at the next chapter, and at the next function once one is written', async () => {
  const workspace = await inSession8();
  const opened = async () => (await dsc(['book', '--terminal'], workspace)).stdout;
  const [first, second] = await loadFunctions(8, 'python');
  const unwritten = ({ id, chapter }: { id: string; chapter: string }) => ({
    id,
    hints: first!.hints,
    outcome: {
      kind: 'to-write' as const,
      name: id,
      property: '',
      place: '',
      chapter,
      order: 0,
      isBegun: false,
    },
  });
  await keepResults(workspace, 8, [unwritten(first!)], true);
  expect(await opened()).toMatch(/^[^\n]*The Raft Algorithm\n.*dsc book chapter-13 +Raft: Leader Election/s);
  await keepResults(workspace, 8, [{ ...first!, outcome: PASSED }, unwritten(second!)], true);
  const section = await dsc(['book', second!.chapter, '--terminal'], workspace);
  expect((await opened()).slice(0, 500)).toBe(section.stdout.slice(0, 500));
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

test('without a session, dsc start means the current one', async () => {
  const workspace = await inSession8();
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const started = await dsc(['start', '--lang', 'ts', '--runtime', 'process', '--json'], workspace);
  expect(json<StartOutput>(started).session).toBe(8);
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

test('the command after a failed check opens the page that the check names', async () => {
  for (const session of await availableSessions()) {
    for (const { chapter } of [
      ...(await loadChecks(session)),
      ...(await loadFunctions(session, 'typescript')),
    ]) {
      const { path, anchor } = await findPage(bookCommand(chapter).replace('dsc book ', ''));
      expect(`${path}#${anchor}`).toBe(chapter);
    }
  }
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
