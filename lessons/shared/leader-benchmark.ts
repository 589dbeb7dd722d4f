import type { Benchmark } from '../../src/verify/authoring.ts';
import { Cluster } from './cluster.ts';

const NODES = ['node1', 'node2', 'node3'];

/**
 * For nodes that elect a leader, which is the one that crashes. Clients ask who leads, and go there.
 * @param write makes the nth write at that node. Without it, the nodes serve as long as one of them leads.
 */
export function leaderBenchmark(
  write?: (number: number) => [method: string, path: string, body: unknown],
): Benchmark {
  return {
    services: NODES,
    ...(write && { per: 'write' }),
    clients(context) {
      const cluster = new Cluster(context, NODES);
      return {
        async request(number) {
          const all = await Promise.all(NODES.map((node) => cluster.health(node)));
          const leader = all.find((health) => health?.role === 'leader');
          if (!leader || !write) return leader !== undefined;
          return (await context.node(leader.id).try(...write(number))).response?.status === 200;
        },
        victim: () => cluster.leader(),
      };
    },
  };
}
