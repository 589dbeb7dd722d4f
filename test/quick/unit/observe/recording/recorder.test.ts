import { readdir } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { keepRun } from '../../../../../src/observe/recording/recorder.ts';
import { runsFolder } from '../../../../../src/observe/recording/run-file.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { madeUpResult } from '../../../../support/outcomes.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test('the 21st recording replaces the oldest one, and nothing else', async () => {
  const workspace = await temporaryFolder();
  const folder = runsFolder(workspace);
  const older = Array.from({ length: 20 }, (_, year) => `${2000 + year}-01-31T14-02-11.jsonl`);
  await writeTree(folder, Object.fromEntries(['1-notes.txt', ...older].map((name) => [name, ''])));
  const id = await keepRun(workspace, [], madeUpResult([], {}));
  expect((await readdir(folder)).sort()).toEqual(['1-notes.txt', ...older.slice(1), `${id}.jsonl`]);
});
