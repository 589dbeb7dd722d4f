import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { madeUpNodes } from '../../support/running-nodes.ts';

test('status shows the settings that were changed, and for which nodes', async () => {
  const { run, status } = await madeUpNodes('3 --set MODE=ap');
  expect((await run('status')).stdout).toContain('Settings of all nodes: MODE=ap');

  await run('chaos restart node2 node3 --set REPLICAS=1');
  expect((await run('status')).stdout).toContain(
    'Settings of node1: MODE=ap\nSettings of node2, node3: MODE=ap REPLICAS=1',
  );
  expect((await status()).settings.node1).toEqual({ MODE: 'ap' });
});

test('commands say if the nodes run our solution', async () => {
  const { run } = await madeUpNodes('3 --solution');
  const note = 'The nodes run our solution. To run your code: dsc start session-3';
  expect((await run('status')).stdout).toContain(note);
  expect((await run('chaos restart node2')).stderr).toContain(note);
});

test("commands say which nodes don't have the last edit, until a restart loads it", async () => {
  const { course, run, status } = await madeUpNodes('1');
  await appendFile(join(course, 'typescript/messaging/retry.ts'), '// An edit.\n');
  await run('chaos restart node2');
  const note = "node1 and node3 don't have your last edit";
  expect((await status()).oldCode).toEqual(['node1', 'node3']);
  expect((await run('status')).stdout).toContain(note);
  expect((await run('chaos heal')).stderr).toContain(note);
  expect((await run('call node3 GET /health')).stderr).toContain(note);
  expect((await run('call node2 GET /health')).stderr).not.toContain(note);

  await run('chaos restart node1 node3');
  expect(await status()).toMatchObject({ code: 'yours', oldCode: [] });
});
