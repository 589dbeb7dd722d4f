import { expect, onTestFinished, test } from 'vitest';
import { Rig } from '../../rig/rig.ts';

test.each([
  { kind: 'classic store', info: /^(2[89]|[3-9]\d)\..* overlay2$/, file: 'matrix/docker/builds' },
  { kind: '20.10', info: /^20\.10\..* overlay2$/, file: 'ci/docker/edit-and-verify' },
] as const)('Docker ($kind) passes $file', async ({ kind, info, file }) => {
  const rig = await Rig.start(kind);
  onTestFinished(() => rig.stop());
  expect((await rig.run(['docker', 'info', '--format={{.ServerVersion}} {{.Driver}}'])).stdout).toMatch(info);
  const { exitCode, stdout, stderr } = await rig.run(['npx', 'vitest', 'run', `test/${file}`], {
    cwd: rig.checkout,
    env: { NO_COLOR: '1' },
  });
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/Tests +\d+ passed/);
});
