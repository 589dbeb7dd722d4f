import type {
  MeasuredAnswer,
  NodeClient,
  Predict,
  PredictionQuestion,
  ProbedCluster,
} from '../../src/verify/authoring.ts';
import { count } from './count.ts';
import { Attempts, OUTAGES, outageOf } from './outage.ts';

/** How long nodes may take to agree on a leader, or to catch up with it, ms. One that's cut off never does. */
const SETTLED_WITHIN_MS = 5_000;

const WHY = {
  same: 'Followers start an election only if they stop hearing from their leader. This one either kept a majority, or won it back.',
  another:
    'A follower stopped hearing from the leader, and a majority voted for it in a new term. Random timeouts decide which one runs first.',
  nobody:
    'A candidate needs timely votes from a majority, and none got them. A leader that no longer hears from a majority steps down, too.',
  writes:
    "A write needs a leader and a majority that responds in time, so one follower doesn't matter. Losing the leader costs an election, and without a majority, nothing is acknowledged at all.",
};

export interface Leadership {
  node: string;
  term: number;
}

/** How clients of a system write a value, and how they find it at one node. */
export interface KeyAccess {
  /** Asks at how many nodes clients can find a value. */
  askWhere: string;
  /** Explains the answer, in two sentences. */
  whyThere: string;
  write(cluster: ProbedCluster, node: NodeClient, key: string, value: number): Promise<boolean>;
  read(node: NodeClient, key: string): Promise<boolean>;
}

/** What a node says about itself in /health. */
interface View {
  id: string;
  role: string;
  term: number;
  leader: string | null;
}

/** The views of the nodes that respond. */
export async function viewsOf(cluster: ProbedCluster): Promise<View[]> {
  const results = await Promise.all(cluster.running.map((name) => cluster.node(name).try('GET', '/health')));
  return results.flatMap(({ response }) => (response?.status === 200 && response.body ? response.body : []));
}

/** Like `viewsOf`, but first gives the nodes time to agree on a leader. */
export function settledViewsOf(cluster: ProbedCluster): Promise<View[]> {
  const agree = (views: View[]) => {
    const latest = leaderIn(views);
    return (
      latest !== undefined &&
      views.every(({ leader, term }) => leader === latest.node && term === latest.term)
    );
  };
  const timeouts = cluster.nodes.map((name) => Number(cluster.setting(name, 'ELECTION_MAX_MS') ?? 0));
  return cluster.poll(SETTLED_WITHIN_MS + Math.min(...timeouts), () => viewsOf(cluster), agree);
}

/** The node that says it leads in the highest term. */
export function leaderIn(views: readonly View[]): Leadership | undefined {
  const [latest] = views.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  return latest && { node: latest.id, term: latest.term };
}

/** Chance decides which of the others wins an election, so they're one option. */
export function askWhoLeads({ lastsMs }: ProbedCluster, before: Leadership): PredictionQuestion {
  return {
    ask: `${before.node} leads now. Who leads after ${count(lastsMs / 1000, 'second')}?`,
    options: [`still ${before.node}`, 'one of the others', 'nobody'],
  };
}

export function whoLeads(before: Leadership, now: Leadership | undefined): MeasuredAnswer {
  if (!now) return { option: 2, measured: 'nobody', why: WHY.nobody };
  const measured = `${now.node}, in term ${now.term}`;
  return now.node === before.node
    ? { option: 0, measured, why: WHY.same }
    : { option: 1, measured, why: WHY.another };
}

/** `2: node1, node3` */
export function listOf(nodes: readonly string[]): string {
  return nodes.length === 0 ? 'none' : `${nodes.length}: ${nodes.join(', ')}`;
}

/** For nodes that replicate a log: who leads, who can write, and who can read. */
export function leaderPredictions({ askWhere, whyThere, write, read }: KeyAccess): Predict {
  return async (cluster) => {
    const nodes = cluster.running.map((name) => cluster.node(name));
    const before = `dsc-before-${cluster.id}`;
    const first = leaderIn(await settledViewsOf(cluster));
    if (!first || !(await write(cluster, cluster.node(first.node), before, 1))) return undefined;
    const whoCanRead = async () => {
      const reads = nodes.map(async (node) => ((await read(node, before)) ? node.name : []));
      return (await Promise.all(reads)).flat();
    };
    // So far, the value might have reached only a majority.
    await cluster.poll(SETTLED_WITHIN_MS, whoCanRead, ({ length }) => length === nodes.length);
    const questions = [
      askWhoLeads(cluster, first),
      { ask: 'How long does the cluster go without a successful write?', options: OUTAGES },
      {
        ask: askWhere,
        options: ['none', ...cluster.nodes.map((_, index) => String(index + 1))],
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
        const gaps = writes.end(from);
        const [views, readable] = await Promise.all([viewsOf(cluster), whoCanRead()]);
        const leader = leaderIn(views);
        const outage = outageOf(gaps, leader?.term === first.term ? undefined : 'election');
        await fault.end();
        // The next command shouldn't run into an election that this fault has caused.
        await settledViewsOf(cluster);
        return [
          whoLeads(first, leader),
          { ...outage, why: WHY.writes },
          { option: readable.length, measured: listOf(readable), why: whyThere },
        ];
      },
    };
  };
}
