import { expect, test } from 'vitest';
import { readProgress, sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseWithData } from '../../support/course-with-data.ts';
import { dsc } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const currentSession = async (course: string) => (await readProgress(course)).session;

async function markAsPassed(course: string, ...sessions: number[]): Promise<void> {
  await updateProgress(course, (progress) => {
    for (const session of sessions) sessionProgress(progress, session).passedAt = new Date().toISOString();
  });
}

test("next starts the next session on empty nodes, and keeps this one's data, without a question", async () => {
  const { course, hasData } = await courseWithData();
  const asked = answerWith();
  const next = atKeyboard(['next'], course);
  expect(await next.ended).toBe(0);
  expect(asked).toEqual([]);
  expect(next.screen()).toContain('started with empty data');
  expect(next.screen()).toContain('Read:  http://book.test/');
  expect(await currentSession(course)).toBe(4);
  expect(hasData()).toBe(true);
});

test("next --yes asks nothing, even about an upgrade, and skips a session that's passed", async () => {
  const { course } = await courseWithData();
  await markAsPassed(course, 4);
  await updateProgress(course, (progress) => {
    progress.dsc = { version: '0.1.0', from: 'unknown' };
  });
  const asked = answerWith();
  expect(await atKeyboard(['next', '--yes'], course).ended).toBe(0);
  expect(asked).toEqual([]);
  expect(await currentSession(course)).toBe(5);
});

test('next repeats a start that was interrupted', async () => {
  const course = await createWorkspace(await temporaryFolder(), ['typescript']);
  await updateProgress(course, (progress) => {
    progress.session = 2;
  });
  await MadeUpEngine.start();
  answerWith();
  expect(await atKeyboard(['next'], course).ended).toBe(0);
  expect(Object.keys((await readProgress(course)).sessions)).toEqual(['2']);
});

test('with no other session left, next names the last one, and after that, what to do beyond the course', async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  await markAsPassed(course, 1, 2, 4, 5, 6, 7, 8, 9, 10);
  expect((await dsc(['next'], course)).stdout).toContain('Only session 3 is left');

  await markAsPassed(course, 3);
  const { stdout } = await dsc(['next'], course);
  expect(stdout).toContain('finished the course');
  expect(stdout).toMatch(/--lang py +the same course in Python/);
});
