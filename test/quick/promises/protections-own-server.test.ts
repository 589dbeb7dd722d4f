/** SECURITY.md, "What dsc protects": a learner's own server can listen on every interface, so dsc stops it. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { killIfExposed } from '../../../src/stack/startup/exposure.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { NODE_SERVER, programWith } from '../../support/programs.ts';

vi.mock(import('node:os'), async (original) => ({
  ...(await original()),
  networkInterfaces: () => ({ wifi: [{ address: '127.0.0.9', family: 'IPv4', internal: false }] }) as never,
}));

const EXPLANATION = /was stopped, because it listens on every interface.*?HOST/gs;

/** Runs each command with this server, and expects it to fail and to leave no node running. */
async function expectStopped(server: string, commands: string[], explanation = EXPLANATION) {
  const { run, code } = await programWith({ 'main.ts': NODE_SERVER }, 'process');
  expect((await run('start')).exitCode).toBe(0);
  await writeTree(code, { 'main.ts': server });
  for (const command of commands) {
    const { stdout, stderr, exitCode } = await run(...command.split(' '));
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ').match(explanation), command).toHaveLength(1);
    expect(exitCode, command).toBe(1);
    const { nodes } = json<StatusOutput>(await run('status', '--json'));
    expect(
      nodes.map(({ state }) => state.status),
      command,
    ).not.toContain('running');
    expect((await run('status')).stdout, command).not.toContain("dsc didn't kill it");
  }
}

// Elsewhere, the firewall would ask the person who runs the tests.
test.runIf(isLinux)('a restart, verify, and start all stop a server that ignores HOST', () =>
  expectStopped(NODE_SERVER.replace(', HOST);', ');'), [
    'chaos restart all',
    'verify listens --live',
    'start',
  ]),
);

test.runIf(isLinux)("they also stop a server whose /health isn't right yet", () => {
  const server = "http.createServer((_, response) => response.end('hello')).listen(process.env.PORT);";
  return expectStopped(`import http from 'node:http';\n${server}`, ['start', 'verify --live']);
});

test.runIf(isLinux)('and one that has chosen a port of its own', () =>
  expectStopped(
    NODE_SERVER.replace('Number(PORT), HOST', '0'),
    ['start', 'verify --live'],
    /It was told to use/g,
  ),
);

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
