/** SECURITY.md, "What dsc protects": a learner's own server can listen on every interface, so dsc warns about that. */
import { expect, test } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import type { StartOutput } from '../../support/outputs.ts';
import { NODE_SERVER, programWith } from '../../support/programs.ts';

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
