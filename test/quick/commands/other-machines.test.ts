/** Engines and proxies that some learners have. */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { dsc, json, spawnDsc } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { BEHIND_DEAD_PROXY } from '../../support/other-machines.ts';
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
