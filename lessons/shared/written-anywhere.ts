import { type CheckContext, type Hints, withHints } from '../../src/verify/authoring.ts';
import type { Cluster } from './cluster.ts';
import type { StoreClient } from './store-client.ts';

const LEADER_IS_GONE: Hints = [
  'The leader that acknowledged this write is gone. Does the read reach the next one, and where does that node get its values?',
  "The write is in the new leader's log. It's committed along with that leader's first entry, and has to be applied before the read.",
];

const SAYS_WHAT_IT_DELETED: Hints = [
  'A delete is a write like any other. What does its client get back?',
  'The response to a DELETE has "key", "version", and "servedBy", even if a node has forwarded the request.',
];

/**
 * Expects that clients can write to any node and read from any other, even after the leader is gone. `stop`
 * stops that leader.
 */
export async function expectWrittenAnywhere<Options>(
  context: CheckContext,
  cluster: Cluster,
  store: StoreClient<Options>,
  stop: (leader: string) => Promise<unknown>,
): Promise<void> {
  const { nodes } = cluster;
  const before = await cluster.leader();
  const key = context.unique('key');
  for (const node of nodes) {
    await store.write(node, key, `by ${node}`);
    for (const other of nodes) await store.expectValue(other, key, `by ${node}`, `written at ${node}`);
  }
  const erased = await store.erase('node2', key);
  await withHints(SAYS_WHAT_IT_DELETED, () =>
    context.expectEqual(erased?.key, key, '"key" in the response to a DELETE at node2'),
  );
  await store.expectGone('node3', key, 'deleted at node2');
  await store.write('node1', key, 'data');
  await stop(before.node);
  await cluster.successorOf(before);
  const others = nodes.filter((node) => node !== before.node);
  for (const node of others)
    await withHints(LEADER_IS_GONE, () =>
      store.expectValue(node, key, 'data', `${before.node} led and is gone`),
    );
  await context.faults.restart(before.node);
  await cluster.leader();
  await store.expectValue(before.node, key, 'data', 'it was down and is back');
  context.fact(`written through all nodes, and still there after ${before.node}, the leader, was gone`);
}
