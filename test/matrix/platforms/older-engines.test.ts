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

test.each([
  { kind: '20.10', usual: 'process', isReached: true },
  { kind: 'containerd store', usual: 'docker', isReached: false },
] as const)(
  "Docker ($kind) is the default only if a neighbor can't reach a node",
  async ({ kind, usual, isReached }) => {
    const rig = await Rig.start(kind);
    onTestFinished(() => rig.stop());
    const start = async (...flags: string[]) => {
      const words = ['dsc', 'start', '3', '--solution', '--dir=course', '--yes', '--no-book', '--json'];
      return JSON.parse((await rig.run([...words, ...flags])).stdout);
    };
    const { project } = await start('--runtime=docker');
    const format = '--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
    const { stdout: address } = await rig.run(['docker', 'inspect', format, `${project}-node1-1`]);
    expect(address).toMatch(/^[\d.]+$/);
    expect(await rig.neighborReaches(`http://${address}:8080/health`)).toBe(isReached);
    expect((await start()).runtime).toBe(usual);
    await rig.run(['dsc', 'stop', '--all']);
  },
);
