/** SECURITY.md, "What dsc protects": a learner's own server can listen on every interface, so dsc warns about that. */
import { expect, test, vi } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { warningAboutExposure } from '../../../src/session/exposed-nodes.ts';
import type { BareStack } from '../../../src/stack/bare-stack.ts';
import { askHealth } from '../../../src/stack/health.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import type { StartOutput } from '../../support/outputs.ts';
import { NODE_SERVER, programWith } from '../../support/programs.ts';

vi.mock('../../../src/stack/health.ts', { spy: true });
vi.mock(import('node:os'), async (original) => ({
  ...(await original()),
  networkInterfaces: () => ({ wifi: [{ address: '192.0.2.1', family: 'IPv4', internal: false }] }) as never,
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

test.for(['127.0.0.2', '192.0.2.1'])('it is enough if one node responds at %s', async (host) => {
  vi.mocked(askHealth).mockImplementation(async (url) =>
    url === `http://${host}:8082` ? { ok: true, body: {} } : { ok: false, responded: false, reason: '' },
  );
  const url = (node: string) => `http://127.0.0.1:808${node.at(-1)}`;
  const stack = { runtimeName: 'process', services: ['node1', 'node2'], url } as BareStack;
  expect(await warningAboutExposure(stack)).toMatch(/^node2 listens on every interface/);
});
