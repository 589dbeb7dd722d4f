/** What the commands of dsc 1.0.0 stored opens whole. test/fixtures/dsc-1.0.0/record.sh says which ones they were. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { ALL_MINE, oldCourse, oldCourseInDocker, SETTINGS } from '../../support/stored-by-1.0.0.ts';

test('progress, quizzes, and replays', async () => {
  const { stored, run } = await oldCourse('process');
  const listed = JSON.parse(await readFile(join(stored, 'process-list.json'), 'utf8'));
  expect(JSON.parse((await run('list --json')).stdout.replaceAll(stored, '/home/ann'))).toMatchObject(listed);
  expect((await run('replay --list')).stdout).toMatch(/session 1 +pass$/);
});

test("grades open, and aren't mixed with this version's", async () => {
  const folder = join((await oldCourse('process')).stored, 'class');
  const before = await readTree(folder);
  const { stderr } = await dsc(['grade', '1', 'submissions/*', '--no-container'], folder);
  expect(stderr).toContain("They're from dsc 1.0.0");
  expect(await readTree(folder)).toEqual(before);
});

describe('in Docker', () => {
  test('stopped nodes keep it through another session, until --wipe', async () => {
    const { engine, run, mounted, settings } = await oldCourseInDocker();
    engine.reboot();
    await run('reset 4 --yes');
    await run('start');
    expect(mounted()).not.toContain('mine');
    await run('start 3 --yes');
    expect(mounted()).toEqual(ALL_MINE);
    expect(await settings()).toEqual(SETTINGS);

    await run('start --wipe');
    expect([...engine.volumes.values()].filter(({ content }) => content)).toEqual([]);
    expect(await settings()).toEqual({});
  });
});
