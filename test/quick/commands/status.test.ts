import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { madeUpNodes } from '../../support/running-nodes.ts';

test("status shows each node's role, and a rule that the nodes have broken", async () => {
  const { run, report, respond, status } = await madeUpNodes('8');
  report('node1', () => ({ role: 'follower', term: 7, leader: 'node2' }));
  report('node2', () => ({ role: 'leader', term: 7, leader: 'node2' }));
  respond('node3', (request) => request.destroy());
  const { stdout } = await run('status');
  expect(stdout).toMatch(/^Session 8: .*\nruntime docker\n/);
  expect(stdout).toMatch(/node1 +running +http\S+ +follower +term 7 .*node2/);
  expect(stdout).toMatch(/node2 +running +http\S+ +leader +term 7/);
  expect(stdout).toMatch(/node3 +running +http\S+ +isn't responding to \/health/);
  expect(stdout).not.toContain('dsc chaos');

  report('node3', () => ({ role: 'leader', term: 7, leader: 'node3' }));
  expect((await run('status')).stdout).toMatch(/node2 and node3.*term 7/);
  expect((await status()).violations).toHaveLength(1);
});

test('status lists the faults, and the commands that undo them', async () => {
  const { run } = await madeUpNodes('3');
  await run('chaos kill node2');
  const killed = (await run('status')).stdout;
  expect(killed).toContain('⚡ node2 killed since');
  expect(killed).toContain('To bring back node2: dsc chaos restart');
  expect(killed).not.toContain('dsc chaos heal');
  expect(killed).not.toContain("dsc didn't kill it");

  await run('chaos isolate node3');
  expect((await run('status')).stdout).toMatch(/⚡ node3 isolated since.*Undo: dsc chaos heal/s);
});

test('status points out a node that has exited by itself', async () => {
  const { run, containerOf } = await madeUpNodes('3');
  containerOf('node2').isRunning = false;
  expect((await run('status')).stdout).toMatch(/node2 +exit 0 .*\n +dsc didn't kill it\./);
});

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
