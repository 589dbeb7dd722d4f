import { readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { chosenRuntime } from '../../../src/session/chosen-runtime.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** What files can contain after a crash, a full disk, or a merge. */
const DAMAGES: Record<string, (text: string) => string> = {
  empty: () => '',
  truncated: (text) => text.slice(0, text.length / 2),
  foreign: () => '[{"format":2,"url":7}]',
};

test.for(Object.entries(DAMAGES))("commands work if dsc's files are %s", async ([, damage]) => {
  const course = await courseIn(await temporaryFolder(), '1');
  await dsc(['verify', 'says-it-is-there', '--simulated'], course);
  const files = await filesBelow(join(course, '.dsc'));
  expect(
    files
      .map((file) => relative(course, file))
      .sort()
      .join(),
  ).toMatch(/originals.*results.*runs.*runtime/);
  for (const file of files) await writeFile(file, damage(await readFile(file, 'utf8')));

  for (const command of ['status', 'replay', 'list', 'hint']) {
    const { exitCode, stderr } = await dsc([command], course);
    expect(exitCode, stderr).not.toBe(ExitCode.internal);
  }
  expect((await dsc(['stop'], course)).exitCode).toBe(ExitCode.ok);
  expect(await chosenRuntime(course)).toBeUndefined();
  expect(await scaffold(course, await loadLesson(1), ['typescript'])).toMatchObject({ replaced: [] });
});
