import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseWithData } from '../../support/course-with-data.ts';
import { dsc } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { emptyFolder, MINE, RING, start } from '../../support/start-command.ts';

test("start keeps the nodes' data, and moves the learner's code only with --fresh", async () => {
  const { course, hasData } = await courseWithData();
  await writeTree(course, { [RING]: MINE });
  expect(await start(course)).toMatchObject({ session: 3, runtime: 'docker' });
  expect(hasData()).toBe(true);
  expect(await readFile(join(course, RING), 'utf8')).toBe(MINE);

  const { stdout } = await dsc(['start', '--fresh'], course);
  expect(stdout).toContain('Your earlier files are in');
  expect(await readFile(join(course, RING), 'utf8')).toContain('not implemented');
  expect(Object.values(await readTree(join(course, 'backups')))).toContain(MINE);
});

test('with --solution, start asks for no code, and fits on a small screen', async () => {
  await MadeUpEngine.start();
  const cwd = await emptyFolder();
  const { stdout } = await dsc(['start', '10', '--solution', '--dir', 'course'], cwd);
  expect(stdout).not.toMatch(/You write|Edit:/);
  expect(stdout).toMatch(/Next: +cd course\n +npx dsc chaos kill-leader$/);
  expect(stdout.split('\n').length).toBeLessThan(18);
});

describe('before there is a course folder', () => {
  test('without a terminal, start needs --yes, which uses dsc-course if the folder has other files', async () => {
    const cwd = await emptyFolder();
    await writeTree(cwd, { 'notes.md': MINE });
    const { exitCode, stderr } = await dsc(['start', '2', '--lang', 'py'], cwd);
    expect(exitCode).toBe(2);
    expect(stderr).toContain('dsc start 2 --lang py --yes');
    expect(await readdir(cwd)).toEqual(['notes.md']);

    answerWith();
    expect(await atKeyboard(['start', '--yes'], cwd).ended).toBe(0);
    expect((await readdir(cwd)).sort()).toEqual(['dsc-course', 'notes.md']);
    expect(await readProgress(join(cwd, 'dsc-course'))).toMatchObject({
      session: 1,
      languages: ['typescript'],
    });
  });
});
