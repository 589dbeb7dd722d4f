import { expect, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { keepResults } from '../../../src/session/saved-results.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("a task's steps are its third hint, and no number of hints shows our version", async () => {
  const STEP = 'Refuse a leader from an earlier term';
  const starter = await deriveTree('python', { session: 9, kind: 'starter' });
  expect(starter.get('consensus/replication.py')).not.toContain(STEP);
  const folder = await temporaryFolder();
  await courseIn(folder, '9');
  for (const count of [1, 2, 3, 4]) {
    const { stdout } = await dsc(['hint', 'onAppendEntries'], folder);
    expect(stdout.includes(STEP)).toBe(count >= 3);
    expect(stdout).not.toContain('return {');
  }
});

test('if the last run was of another session, hint says so', async () => {
  const course = await courseIn(await temporaryFolder(), '9');
  await keepResults(course, 8, [], true);
  expect((await dsc(['hint'], course)).stdout).toContain('Your last run was of session 8');
});
