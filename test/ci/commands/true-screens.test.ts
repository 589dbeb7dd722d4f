import { expect, test } from 'vitest';
import { sleep } from '../../../src/machine/wait.ts';
import { startCommand } from '../../support/running-command.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

test("no command shows one session's nodes as another's", async () => {
  const { course, run } = await madeUpNodes('2');
  await run('reset 1 --yes');
  const message = "You're in session 1, but the nodes are another session's.";
  for (const command of ['status', 'chaos kill-leader', 'call broker GET /health'])
    expect((await run(command)).stderr).toContain(message);
  await startCommand('top', course).shows(message);

  await run('start 1');
  expect((await run('status')).stdout).toMatch(/^Session 1: /);
});

test('call finds the leader and a follower, in a session that has them', async () => {
  const { run, report } = await madeUpNodes('4');
  for (const node of ['node1', 'node2', 'node3'])
    report(node, () => ({ role: node === 'node2' ? 'leader' : 'follower', term: 1, leader: 'node2' }));
  expect(JSON.parse((await run('call leader GET /health --json')).stdout)).toMatchObject({
    node: 'node2',
    body: { id: 'node2' },
  });
  expect((await run('call follower GET /health')).stdout).toContain('"follower"');

  await run('start 1');
  expect((await run('call leader GET /health')).stderr).toContain('This session has no leader.');
});

test('a slow message that was handled twice is marked, and top says when its table lags', async () => {
  const { course, run, respond } = await madeUpNodes('1');
  const message = { id: 'm-1', type: 'slow', from: 'node1', data: { ms: 300 } };
  respond('node2', async ({ url }, response) => {
    if (url === '/inbox') await sleep(100, undefined); // The node is busy.
    response.end(JSON.stringify(url === '/inbox' ? [message, message] : { id: 'node2' }));
  });
  expect((await run('status')).stdout).toContain('node2 has handled the message m-1 more than once.');
  await startCommand('top', course).shows('this table can be a few seconds old');
});
