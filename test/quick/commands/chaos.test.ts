import { expect, test } from 'vitest';
import { madeUpNodes } from '../../support/running-nodes.ts';

/** With timeouts this long, dsc doesn't wait for an election. */
const SLOW_ELECTIONS = '8 --set ELECTION_MIN_MS=5000 --set ELECTION_MAX_MS=6000';

test('a restart keeps the data, and --wipe deletes only that of the named node', async () => {
  const { run, withData } = await madeUpNodes('3');
  await run('chaos restart all');
  expect(withData()).toEqual(['node1', 'node2', 'node3']);
  for (const unclear of ['restart --wipe', 'kill node1 --wipe'])
    expect((await run(`chaos ${unclear}`)).exitCode).toBe(2);
  expect((await run('chaos restart node2 --wipe')).stdout).toContain('node2 was restarted with empty data');
  expect(withData()).toEqual(['node1', 'node3']);
});

test('each fault of the network applies to the nodes and amounts that it names', async () => {
  const { run, faults } = await madeUpNodes('3');
  const typed = ['partition node2 node1,node3', 'loss 30% node3', 'delay 250ms node2 node3'];
  for (const fault of [...typed, 'lose-reply node3 node2 /kv']) await run(`chaos ${fault}`);
  expect(await faults()).toEqual([
    'node2 cut off from node1, node3',
    '30% of the messages to and from node3 lost',
    'messages between node2 and node3 delayed by 250 ms',
    'the next reply from node3 to node2 for /kv set to get lost',
  ]);
});

test("kill-leader kills the leader of the latest term, not one that doesn't know it was replaced", async () => {
  const { run, report, faults } = await madeUpNodes(SLOW_ELECTIONS);
  report('node1', () => ({ role: 'leader', term: 2 }));
  report('node2', () => ({ role: 'leader', term: 10 }));
  report('node3', () => ({ role: 'leader', term: 3 }));
  const { stdout } = await run('chaos kill-leader');
  expect(stdout).toContain('node2, the leader of term 10, was killed.');
  expect(stdout).toContain("dsc doesn't wait for a new leader");
  expect(await faults()).toEqual(['node2 killed']);
});
