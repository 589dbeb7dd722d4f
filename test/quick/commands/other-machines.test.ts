/** Engines, proxies, and limits that some learners have. */
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { dsc, json, spawnDsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { BEHIND_DEAD_PROXY, withProcessors } from '../../support/other-machines.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const START = ['start', '3', '--yes', '--json'];

test("a build doesn't ask to keep its connection, because some releases of Docker Desktop then lose files", async () => {
  const engine = await MadeUpEngine.start(isLinux ? join(await temporaryFolder(), 'docker.sock') : undefined);
  expect(json(await dsc(START, await temporaryFolder()))).toMatchObject({ runtime: 'docker' });
  expect(new Set(engine.buildConnections)).toEqual(new Set(['close']));
});

test('after a build has been silent for five minutes, the nodes run as processes', async () => {
  const engine = await MadeUpEngine.start();
  engine.buildsHang = true;
  using timers = vi.spyOn(globalThis, 'setTimeout');
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const starting = dsc(START, course);
  await expect.poll(() => engine.builds).toHaveLength(1);
  const [fire] = timers.mock.calls.find(([, ms]) => ms === 300_000);
  fire();
  expect(json(await starting)).toMatchObject({
    runtime: 'process',
    warnings: [expect.stringMatching(/^Docker didn't finish the image for .*no progress for 5 minutes/s)],
  });
});

test("an engine on loopback is reached directly, whatever Node's proxy is", async () => {
  await MadeUpEngine.start();
  const started = await spawnDsc([...START, '--runtime=docker'], await temporaryFolder(), BEHIND_DEAD_PROXY);
  expect(started.exitCode, started.stderr).toBe(0);
});

test.runIf(isLinux).for([
  [4, 'doctor', 0, 'Version'],
  [4, 'verify 1 --solution --only backoffMs,echo-comes-back --simulated', 0, 'passed'],
  [3, 'doctor', 3, 'ulimit -v unlimited'],
] as const)(
  'with %i GB of addresses and eight processors, dsc %s exits with %i',
  async ([gb, words, code, text]) => {
    const script = `ulimit -c 0 -v ${gb * 2 ** 20}; exec "$0" "$1" ${words}`;
    const { exitCode, all } = await execa(
      'bash',
      ['-c', script, process.execPath, packagePath('bin/dsc.js')],
      {
        cwd: await temporaryFolder(),
        env: { ...TEST_ENVIRONMENT, ...withProcessors(8), DOCKER_HOST: 'tcp://127.0.0.1:1' },
        all: true,
        reject: false,
      },
    );
    expect([exitCode, all]).toEqual([code, expect.stringContaining(text)]);
  },
);
