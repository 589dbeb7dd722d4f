import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { DockerEngine } from '../../../../../src/stack/docker/engine.ts';
import { DockerRuntime } from '../../../../../src/stack/docker/runtime.ts';
import { ProcessRuntime } from '../../../../../src/stack/process/runtime.ts';
import type { StartingNode } from '../../../../../src/stack/startup/explain-failure.ts';
import { waitUntilReady } from '../../../../../src/stack/startup/wait-until-ready.ts';

const hangUp = (response: ServerResponse) => response.destroy();
const refuse = (response: ServerResponse) => response.writeHead(503).end();

/**
 * Waits for a node, on a clock that moves by two seconds with each request.
 * @param slowness the machine's, at each second
 */
async function start(readyAfterS: number, before: typeof refuse, slowness: (second: number) => number) {
  let second = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => second * 1_000);
  const server = createServer((_, response) => {
    second += 2;
    if (second < readyAfterS) before(response);
    else response.end('{"id": "node1"}');
  });
  onTestFinished(() => {
    clock.mockRestore();
    server.close().closeAllConnections();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const node = {
    url: `http://127.0.0.1:${port}`,
    configured: { host: '127.0.0.1', port },
    service: { name: 'node1', environment: {} },
    output: async () => [],
    runtime: {
      name: 'docker',
      slowness: () => slowness(second),
      state: async () => ({ status: 'running' }),
      listening: async () => undefined,
    },
  } as unknown as StartingNode;
  return (await waitUntilReady(node, undefined, new AbortController().signal)) ? 'failed' : 'ready';
}

vi.mock('../../../../../src/stack/startup/flood.ts', () => ({ floodOf: async () => undefined }));

test.for([
  ['an idle machine', 'failed', () => 1],
  ['a machine that is a little slow', 'ready', () => 1.9],
  ['a machine that was busy at first', 'ready', (second: number) => (second < 16 ? 4 : 1)],
] as const)('a node that needs 30 seconds on %s is %s', async ([, ending, slowness]) => {
  expect(await start(30, hangUp, slowness)).toBe(ending);
});

test('a node can respond with 503 for longer on a busy machine', async () => {
  expect(await start(10, refuse, () => 1)).toBe('failed');
  expect(await start(10, refuse, () => 5)).toBe('ready');
});

test.for([new ProcessRuntime('home'), new DockerRuntime({} as DockerEngine, 'project', 'home')])(
  'DSC_TIMEOUT_SCALE counts for a start, too, with the runtime $name',
  async (runtime) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const onIdleMachine = () => runtime.slowness(1);
    vi.stubEnv('DSC_TIMEOUT_SCALE', undefined);
    expect(await start(30, hangUp, onIdleMachine)).toBe('failed');
    vi.stubEnv('DSC_TIMEOUT_SCALE', '2');
    expect(await start(30, hangUp, onIdleMachine)).toBe('ready');
  },
);
