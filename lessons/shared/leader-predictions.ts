import type {
  MeasuredAnswer,
  NodeClient,
  Predict,
  PredictionQuestion,
  ProbedCluster,
} from '../../src/verify/authoring.ts';
import { Attempts, OUTAGES } from './outage.ts';

export interface Leadership {
  node: string;
  term: number;
}

/** How clients of a system write a value, and how they find it at one node. */
export interface KeyAccess {
  /** Asks at how many nodes clients can find a value. */
  askWhere: string;
  write(cluster: ProbedCluster, node: NodeClient, key: string, value: number): Promise<boolean>;
  read(node: NodeClient, key: string): Promise<boolean>;
}

/** The node that says it leads in the highest term. */
export async function leaderOf(cluster: ProbedCluster): Promise<Leadership | undefined> {
  const requests = cluster.nodes.map(
    async (name) => (await cluster.node(name).try('GET', '/health')).response?.body,
  );
  const leaders = (await Promise.all(requests)).filter((health) => health?.role === 'leader');
  const [latest] = leaders.sort((a, b) => b.term - a.term);
  return latest && { node: latest.id, term: latest.term };
}

export function askWhoLeads({ nodes, lastsMs }: ProbedCluster): PredictionQuestion {
  return { ask: `Who leads after ${lastsMs / 1000} seconds?`, options: [...nodes, 'nobody'] };
}

export function whoLeads({ nodes }: ProbedCluster, leader: Leadership | undefined): MeasuredAnswer {
  if (!leader) return { option: nodes.length, measured: 'nobody' };
  return { option: nodes.indexOf(leader.node), measured: `${leader.node}, in term ${leader.term}` };
}

/** `2: node1, node3` */
export function listOf(nodes: readonly string[]): string {
  return nodes.length === 0 ? 'none' : `${nodes.length}: ${nodes.join(', ')}`;
}

/** For nodes that replicate a log: who leads, who can write, and who can read. */
export function leaderPredictions({ askWhere, write, read }: KeyAccess): Predict {
  return async (cluster) => {
    const nodes = cluster.nodes.map((name) => cluster.node(name));
    const before = `dsc-before-${cluster.id}`;
    if (!(await write(cluster, nodes[0]!, before, 1))) return undefined;
    const questions = [
      askWhoLeads(cluster),
      { ask: 'How long does the cluster go without a successful write?', options: OUTAGES },
      {
        ask: askWhere,
        options: ['none', ...nodes.map((_, index) => String(index + 1))],
      },
    ];
    return {
      questions,
      async measure(fault) {
        const writes = new Attempts(cluster, (number) =>
          write(cluster, nodes[number % nodes.length]!, `dsc-writes-${cluster.id}`, number),
        );
        const from = Date.now();
        await fault.begin();
        await fault.lasts();
        const outage = writes.end(from);
        const [leader, reads] = await Promise.all([
          leaderOf(cluster),
          Promise.all(nodes.map(async (node) => ((await read(node, before)) ? node.name : []))),
        ]);
        await fault.end();
        const readable = reads.flat();
        return [whoLeads(cluster, leader), outage, { option: readable.length, measured: listOf(readable) }];
      },
    };
  };
}
