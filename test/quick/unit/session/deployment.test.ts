import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { obstacleTexts } from '../../../../src/cli/session/deployment-text.ts';
import { checkDeployment, listedPeers } from '../../../../src/session/deployment.ts';
import * as targets from '../../../../src/session/session-target.ts';
import type { Runtime } from '../../../../src/stack/runtime.ts';
import { courseIn } from '../../../support/course-folder.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

vi.mock('../../../../src/stack/registry.ts');

test("a deployment isn't done while a node responds under another's name", async () => {
  const target = await targets.findTarget(await courseIn(await temporaryFolder(), '2'));
  const ids: Record<string, string> = { worker4: 'worker3' };
  const server = createServer(({ url = '' }, response) => {
    const name = url.split('/')[1]!;
    response.end(JSON.stringify({ id: ids[name] ?? name }));
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  onTestFinished(() => void server.close());
  const { nodes } = target.lesson.deployIt!;
  const containers = nodes.map((name) => ({
    name,
    createdBy: 'compose',
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`,
    environment: { PORT: '8080', PEERS: 'broker=http://broker:8080' },
  }));
  const states = Object.fromEntries(nodes.map((name) => [name, { status: 'running' }]));
  const runtime = { containers: async () => containers, states: async () => states };
  vi.spyOn(targets, 'findDockerProject').mockResolvedValue(runtime as unknown as Runtime);

  const [obstacle] = obstacleTexts(await checkDeployment(target), target);
  expect(obstacle).toContain('worker4 responds under the name worker3. Set its NODE_ID to worker4');
  delete ids.worker4;
  expect(await checkDeployment(target)).toEqual({ state: 'done' });
});

test('a peer counts as listed with spaces wherever the nodes allow them', () => {
  expect(listedPeers('chat2=http://chat2:8080 , chat3 = http://chat3:8080')).toEqual([
    'chat2=http://chat2:8080',
    'chat3=http://chat3:8080',
  ]);
});
