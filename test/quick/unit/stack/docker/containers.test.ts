import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tryDocker } from '../../../../../src/cli/session/try-docker.ts';
import { DockerContainers } from '../../../../../src/stack/docker/containers.ts';
import { type DockerEngine, findEngine } from '../../../../../src/stack/docker/engine.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('../../../../../src/stack/session-stack.ts', () => ({
  createSessionStack: async () => ({ remove: async () => {} }),
}));

/** An engine that describes itself like this, and fails to pause. */
async function engineWith(info: object): Promise<DockerEngine> {
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(url.includes('/pause') ? 500 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ Version: '28.5.2', message: 'cannot pause', ...info }));
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return (await findEngine({ DOCKER_HOST: `tcp://127.0.0.1:${port}` })) as DockerEngine;
}

const doctor = async (engine: DockerEngine) =>
  tryDocker(engine, await temporaryFolder(), () => {}, new AbortController().signal);

const ROOTLESS = { SecurityOptions: ['name=rootless'] };

test.for([
  { ...ROOTLESS, CgroupDriver: 'none', CgroupVersion: '2' },
  { ...ROOTLESS, CgroupDriver: 'cgroupfs', CgroupVersion: '1' },
])('without cgroups, a pause, a limit, and doctor all offer processes: $CgroupDriver', async (info) => {
  const engine = await engineWith(info);
  const containers = new DockerContainers(engine, 'project');
  const advice = { fix: expect.stringContaining('dsc start --runtime process') };
  await expect(containers.pause('a')).rejects.toMatchObject({ ...advice, exitCode: 3 });
  await expect(containers.limit('a', 0.1)).rejects.toMatchObject(advice);
  expect(await doctor(engine)).toMatchObject([{ ...advice, state: 'note' }]);
});

test("with cgroups, a failed pause keeps the engine's own reason", async () => {
  const engine = await engineWith({ ...ROOTLESS, CgroupDriver: 'systemd', CgroupVersion: '2' });
  await expect(new DockerContainers(engine, 'project').pause('a')).rejects.toThrow('cannot pause');
  expect(await doctor(engine)).toMatchObject([{ state: 'good' }]);
});
