/** SECURITY.md, "What dsc protects": a learner's own server can listen on every interface, so dsc warns about that. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { warningAboutExposure } from '../../../src/session/exposed-nodes.ts';
import type { BareStack } from '../../../src/stack/bare-stack.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import type { StartOutput } from '../../support/outputs.ts';
import { NODE_SERVER, programWith } from '../../support/programs.ts';

vi.mock(import('node:os'), async (original) => ({
  ...(await original()),
  networkInterfaces: () => ({ wifi: [{ address: '127.0.0.9', family: 'IPv4', internal: false }] }) as never,
}));

const WARNING = /listens? on every interface.*?HOST/gs;

// Elsewhere, the firewall would ask the person who runs the tests.
test.runIf(isLinux)('start and verify warn once if a server ignores HOST, and not if it obeys', async () => {
  const { run, code } = await programWith({ 'main.ts': NODE_SERVER.replace(', HOST);', ');') }, 'process');
  const { stdout, stderr } = await run('verify', 'listens', '--live');
  expect(`${stdout}${stderr}`.replace(/\s+/g, ' ').match(WARNING)).toHaveLength(1);

  const warnings = async () => json<StartOutput>(await run('start', '--json')).warnings;
  expect(await warnings()).toEqual([
    expect.stringMatching(/^node1, node2, and node3 listen on every interface/),
  ]);
  await writeTree(code, { 'main.ts': NODE_SERVER });
  expect(await warnings()).toEqual([]);
});

test.runIf(isLinux)("they also warn about a server whose /health isn't right yet", async () => {
  const server = "http.createServer((_, response) => response.end('hello')).listen(process.env.PORT);";
  const { run } = await programWith({ 'main.ts': `import http from 'node:http';\n${server}` }, 'process');
  for (const command of ['start', 'verify']) {
    const { stdout, stderr } = await run(command);
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ').match(WARNING), command).toHaveLength(1);
  }
});

test.runIf(isLinux).for(['127.0.0.2', '127.0.0.9'])(
  'it is enough if one node listens at %s',
  async (host) => {
    const ports: Record<string, number> = { node1: await listenAt('127.0.0.1'), node2: await listenAt(host) };
    const url = (node: string) => `http://127.0.0.1:${ports[node]}`;
    const stack = { runtimeName: 'process', services: ['node1', 'node2'], url } as BareStack;
    expect(await warningAboutExposure(stack)).toMatch(/^node2 listens on every interface/);
  },
);

/** @returns the port of a server that never responds */
async function listenAt(host: string): Promise<number> {
  const server = createServer().listen(0, host);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}
