import { expect, onTestFinished, test } from 'vitest';
import { Rig } from '../../rig/rig.ts';

test.each([
  { kind: 'classic store', info: /^(2[89]|[3-9]\d)\..* overlay2$/, tests: ['docker/builds'] },
  { kind: '20.10', info: /^20\.10\..* overlay2$/, tests: ['docker/edit-and-verify', '-t', 'TypeScript'] },
] as const)('Docker ($kind) passes $tests.0', async ({ kind, info, tests }) => {
  const rig = await Rig.start(kind);
  onTestFinished(() => rig.stop());
  expect((await rig.run(['docker', 'info', '--format={{.ServerVersion}} {{.Driver}}'])).stdout).toMatch(info);
  const { exitCode, stdout, stderr } = await rig.run(['npx', 'vitest', 'run', ...tests], {
    cwd: rig.checkout,
    env: { NO_COLOR: '1' },
  });
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/Tests +\d+ passed/);
});
