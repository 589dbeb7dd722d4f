import { describe, expect, onTestFinished, test } from 'vitest';
import { verifyWith } from '../../support/small-program.ts';
import { ALL_MINE, oldCourse, oldCourseInDocker, SETTINGS } from '../../support/stored-by-1.0.0.ts';

test('on processes, the data and the settings stay with their session', async () => {
  const { run, settings } = await oldCourse('process');
  onTestFinished(async () => void (await run('stop')));
  const color = async () => (await run('call node3 GET /color')).stdout;
  await run('chaos restart');
  expect(await color(), 'after a reboot').toContain('green');
  expect((await run('start 4 --yes')).stdout).toContain('with empty data');
  await run('stop');
  await run('start 3 --yes');
  expect(await color()).toContain('green');
  expect(await settings()).toEqual(SETTINGS);
});

describe('in Docker', () => {
  test('running nodes keep their data through the checks, dsc stop, and dsc start', async () => {
    const { course, run, mounted, settings } = await oldCourseInDocker();
    expect(await settings()).toEqual(SETTINGS);
    await verifyWith(course, 'pass');
    expect(mounted()).toEqual(ALL_MINE);
    await run('stop');
    expect((await run('start --yes')).stdout).toContain('with their earlier data');
    expect(mounted()).toEqual(ALL_MINE);
    expect(await settings()).toEqual(SETTINGS);
  });
});
