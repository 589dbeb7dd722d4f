import { afterAll, beforeAll, expect, test } from 'vitest';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { Rig } from '../../rig/rig.ts';

let rig: Rig;

beforeAll(async () => {
  rig = await Rig.start('rootless');
});

afterAll(() => rig?.stop());

const dsc = (command: string) => rig.run(['dsc', ...command.split(' ')], { cwd: `${rig.home}/dsc-course` });

test("on rootless Docker without cgroups, dsc kills and partitions nodes, and says why it can't pause them", async () => {
  const started = await rig.run(['dsc', 'start', '8', '--solution', '--yes']);
  expect(started.stdout, started.stderr).toMatch(/in containers \(.*\/run\/user\//);
  for (const command of ['chaos isolate leader', 'chaos heal', 'chaos kill-leader', 'chaos restart all'])
    expect(await dsc(command)).toMatchObject({ exitCode: 0 });

  const why = "This engine can't pause a node";
  const paused = await dsc('chaos pause node1');
  expect(paused.exitCode).toBe(ExitCode.environment);
  expect(paused.stderr).toContain(why);
  expect((await dsc('doctor')).stdout).toContain(why);

  await dsc('stop');
  expect((await rig.run(['docker', 'ps', '--all', '--quiet'])).stdout).toBe('');
});

test('rootless Docker passes edit-and-verify', async () => {
  const { exitCode, stdout, stderr } = await rig.run(
    ['npx', 'vitest', 'run', 'test/ci/docker/edit-and-verify'],
    { cwd: rig.checkout, env: { NO_COLOR: '1' } },
  );
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/Tests +\d+ passed/);
});
