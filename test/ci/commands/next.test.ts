import { expect, test } from 'vitest';
import { readProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { courseWithData } from '../../support/course-with-data.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { currentSession, markAsPassed } from '../../support/next-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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
