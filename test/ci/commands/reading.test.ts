import { expect, onTestFinished, test } from 'vitest';
import { findPage } from '../../../src/book/pages/list-pages.ts';
import { bookCommand } from '../../../src/cli/output/book-command.ts';
import { rightLetter } from '../../../src/course/lessons/quiz.ts';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { dsc, json } from '../../support/dsc.ts';
import { PASSED } from '../../support/outcomes.ts';
import type { QuizOutput, StartOutput } from '../../support/outputs.ts';
import { inSession8 } from '../../support/reader.ts';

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

test('without a session, dsc start means the current one', async () => {
  const workspace = await inSession8();
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const started = await dsc(['start', '--lang', 'ts', '--runtime', 'process', '--json'], workspace);
  expect(json<StartOutput>(started).session).toBe(8);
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
