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
