import { describe, expect, onTestFinished, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { verifyWith } from '../../support/small-program.ts';
import {
  ALL_MINE,
  laterCourse,
  oldCourse,
  oldCourseInDocker,
  SETTINGS,
} from '../../support/stored-by-1.0.0.ts';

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

test("on processes, what dsc 1.2.0 wrote to the shared disk moves to its session's", async () => {
  const { run, settings } = await laterCourse('process');
  onTestFinished(async () => void (await run('stop')));
  await run('start 3 --yes');
  expect((await run('call node3 GET /color')).stdout).toContain('green');
  expect(await settings()).toEqual(SETTINGS);
});

describe('in Docker', () => {
  test.each(['1.0.0', '1.2.0'] as const)(
    "the data of dsc %s leaves Compose's volumes, even after a failed copy",
    async (version) => {
      const { course, engine, run, mounted, settings } = await oldCourseInDocker(version);
      engine.unpackError = 'no space left on device';
      expect((await dsc(['start', '3', '--yes', '--runtime', 'docker'], course)).stderr).toContain(
        'disk is full',
      );
      engine.unpackError = undefined;
      await run('start 3 --yes');
      expect(mounted()).toEqual(ALL_MINE);
      expect(await settings()).toEqual(SETTINGS);
      expect([...engine.volumes.values()].filter((labels) => 'com.docker.compose.volume' in labels)).toEqual(
        [],
      );
    },
  );

  test("volumes that Compose makes later never replace a session's", async () => {
    const { engine, run, mounted } = await oldCourseInDocker('1.2.0');
    const shared = [...engine.volumes].filter(([name]) => name.endsWith('-data'));
    await run('start 3 --yes');
    for (const [name, labels] of shared) engine.volumes.set(name, { ...labels, content: "Compose's" });
    await run('start');
    expect(mounted()).toEqual(ALL_MINE);
  });

  test("--wipe also deletes volumes that haven't moved yet", async () => {
    const { run, mounted } = await oldCourseInDocker('1.2.0');
    await run('start 3 --yes --wipe');
    expect(mounted()).toEqual(['nothing', 'nothing', 'nothing']);
  });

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
