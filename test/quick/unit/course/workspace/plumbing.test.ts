import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { updateProgress } from '../../../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { projectFolder } from '../../../../support/projects.ts';

test('missing plumbing comes back, changed plumbing stays, and an upgrade names what is newer', async () => {
  const { course, program } = await projectFolder(8, 'typescript');
  const start = async () => (await scaffold(course, await loadLesson(8), ['typescript'])).plumbing;
  const shell = join(program, 'consensus', 'shell.ts');
  await writeFile(shell, 'mine');
  await rm(join(program, 'shared'), { recursive: true });
  expect(await start()).toEqual({
    restored: expect.arrayContaining(['consensus/shared/http-server.ts']),
    outdated: [],
  });

  await updateProgress(course, ({ shipped }) => {
    shipped['consensus/consensus/shell.ts'] = 'the hash of an earlier version';
  });
  expect(await start()).toEqual({ restored: [], outdated: ['consensus/consensus/shell.ts'] });
  expect(await readFile(shell, 'utf8')).toBe('mine');
  await rm(shell);
  expect(await start()).toEqual({ restored: ['consensus/consensus/shell.ts'], outdated: [] });
});
