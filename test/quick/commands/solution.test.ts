import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("notes in the solution's folder are never lost, and --diff writes nothing", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await dsc(['solution'], course);
  const folder = join(course, '.dsc/solution/session-01');
  const ours = await readTree(folder);
  const notes = { 'notes.md': 'new', 'typescript/main.ts': 'edited' };
  await writeTree(folder, notes);
  expect((await dsc(['solution', '--diff'], course)).stdout).toContain('retry.ts (yours)');
  expect(await readTree(folder)).toEqual({ ...ours, ...notes });

  const [backup = ''] = /backups\S+/.exec((await dsc(['solution'], course)).stdout) ?? [];
  expect(await readTree(folder)).toEqual({ ...ours, 'notes.md': 'new' });
  expect(Object.values(await readTree(join(course, backup, '.dsc')))).toEqual(['edited']);
});

test("a diff for an earlier session leaves out the provided code, which isn't the learner's", async () => {
  const course = await courseIn(await temporaryFolder(), '7');
  expect((await dsc(['solution', '6', '--diff'], course)).stdout).toContain('your files are the same');
});
