/** SECURITY.md, "What dsc protects": a learner's own server can listen on every interface, so dsc stops it. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { killIfExposed } from '../../../src/stack/startup/exposure.ts';
import { expectStopped, IGNORES_HOST } from '../../support/exposed-server.ts';

vi.mock(import('node:os'), async (original) => ({
  ...(await original()),
  networkInterfaces: () => ({ wifi: [{ address: '127.0.0.9', family: 'IPv4', internal: false }] }) as never,
}));

// Elsewhere, the firewall would ask the person who runs the tests.
test.runIf(isLinux)('a start stops a server that ignores HOST', () => expectStopped(IGNORES_HOST, ['start']));

test.runIf(isLinux).for([
  { host: '127.0.0.1', isNode: true, found: 'private' },
  { host: '127.0.0.2', isNode: true, found: 'exposed' },
  { host: '127.0.0.9', isNode: true, found: 'exposed' },
  { host: '127.0.0.9', isNode: false, found: 'other-program' },
])("a node's port at $host counts as $found", async ({ host, isNode, found }) => {
  const server = createServer().listen(0, host);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const kill = async () => void (isNode && server.close());
  expect(await killIfExposed({ kill }, 'node1', url)).toBe(found);
});

test.runIf(isLinux)(
  'a node is exposed even if another program has its port at one of the addresses',
  async () => {
    const node = createServer().listen(0, '127.0.0.2');
    await once(node, 'listening');
    const { port } = node.address() as AddressInfo;
    const other = createServer().listen(port, '127.0.0.9');
    onTestFinished(() => void other.close());
    await once(other, 'listening');
    const kill = async () => void node.close();
    expect(await killIfExposed({ kill }, 'node1', `http://127.0.0.1:${port}`)).toBe('exposed');
  },
);
