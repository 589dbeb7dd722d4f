import type { CheckContext } from '../../src/verify/authoring.ts';
import type { Cluster } from './cluster.ts';
import type { StoreClient } from './store-client.ts';

/** Sends every kind of request to a node. `when` says which node is down: "node2 is down". */
export type Requests = (node: string, when: string) => Promise<void>;

/**
 * Kills each node in turn, beginning with the leader, and sends requests to all others while it's down. They get the
 * same requests before the first kill, in case a node remembers where it forwarded them.
 * @param cluster if the nodes have a leader: the requests wait until the survivors agree on one
 */
export async function withEachNodeDown(
  context: CheckContext,
  requests: Requests,
  cluster?: Cluster,
): Promise<void> {
  const nodes = context.services;
  const leader = await cluster?.leader();
  for (const node of nodes) await requests(node, 'all nodes are up');
  for (const dead of new Set(leader ? [leader.node, ...nodes] : nodes)) {
    const survivors = nodes.filter((node) => node !== dead);
    await context.faults.kill(dead);
    await cluster?.leader({ among: survivors });
    for (const node of survivors) await requests(node, `${dead} is down`);
    await context.faults.restart(dead);
    await cluster?.leader();
  }
  context.fact(`each of the ${nodes.length} nodes was down in turn, and all others served their clients`);
}

/** Writes a new key at a node, reads it, deletes it, and reads it again. */
export function readsAndWrites<Options>(context: CheckContext, store: StoreClient<Options>): Requests {
  return async (node, when) => {
    const key = context.unique('any');
    await store.write(node, key, when);
    await store.expectValue(node, key, when, when);
    await store.erase(node, key);
    await store.expectGone(node, key, `deleted there, and ${when}`);
  };
}
