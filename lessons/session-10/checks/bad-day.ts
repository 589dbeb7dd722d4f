import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { NODES, SIZES } from '../../consensus/nodes.ts';
import { electionMaxOf, TIME_LIMITS, underNemesis } from '../../consensus/settings.ts';
import { StoreModel } from '../../consensus/store-model.ts';
import { everyKindOfRequest } from '../../consensus/workload.ts';
import { startClients } from '../../shared/clients.ts';
import { startRecordedClients } from '../../shared/histories.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { oneOf } from '../../shared/rng.ts';
import { silence } from '../../shared/swarm.ts';

const FAULTS = 8;
const CLIENTS = 2;
const KEYS = 2;
const PAUSE_MS = 80;
/** More than a table with room for 1,024 holds. */
const CROWD = 1_050;
/** Few enough for a node that syncs each entry by itself, on a slow disk. */
const AT_ONCE = 3;

export const check: Check = {
  id: 'bad-day',
  property:
    'Whatever happens to nodes and links, the store behaves like a single copy, and repeated requests take effect once',
  hints: [
    'Follow the faults in the timeline. After one of them, did a node forget something, or act on old news?',
    "Which node sent the wrong response? Was there anything that it hadn't heard about yet, and how could it have found out?",
  ],
  chapter: 'consensus/15-consensus-system.md#checking-linearizability',
  world: 'rough',
  deepSeeds: 24,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: SIZES,
  settings: underNemesis,
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context, context.services);
    const { nodes } = cluster;
    const models = Array.from({ length: CLIENTS }, () => new StoreModel(context));
    const step = (client: number) => models[client - 1]!.step(oneOf(context, nodes));
    const owners = startClients(context, CLIENTS, 'requests get a result', step, PAUSE_MS);
    const others = startRecordedClients(context, nodes, everyKindOfRequest(), {
      clients: CLIENTS,
      keys: KEYS,
      pauseMs: PAUSE_MS,
    });
    const nemesis = new Nemesis(context, nodes, {
      onRestart: (node) => cluster.status(node),
      ownPath: '/raft',
    });
    await nemesis.injectFaults(FAULTS, 1.5 * electionMaxOf(context));
    await nemesis.expectProgress('a write and a read succeed', (node) => writeAndRead(context, node));
    await nemesis.end();
    await Promise.all([owners.more(CLIENTS), others.more(CLIENTS)]);
    await Promise.all([owners.stop(), others.stop()]);
    const operations = models.reduce((sum, { size }) => sum + size, await others.expectLinearizable());
    await cluster.logsAgree();
    await cluster.expectFigure3();
    if (context.turnsOn('crowds', 12)) await letCrowdIn(context, cluster);
    await silence(context);
    for (const model of models) await model.expectAll(nodes);
    context.fact(
      `a test cluster of ${nodes.length} nodes went through ${FAULTS} faults and ${operations} operations`,
    );
  },
};

async function writeAndRead(context: CheckContext, node: string): Promise<boolean> {
  const path = pathOf(context.unique('probe'));
  const succeeds = async (method: string, body?: unknown) =>
    (await context.node(node).try(method, path, body)).response?.status === 200;
  return (await succeeds('PUT', { value: 1 })) && succeeds('GET');
}

/** Each of many new clients writes a new key. A node that makes room for them forgets something that it needs. */
async function letCrowdIn(context: CheckContext, cluster: RaftCluster): Promise<void> {
  const { node } = await cluster.leader();
  const store = new KeyValues(context);
  const write = (client: string) => store.write(node, client, 1, { numbered: { client, request: 1 } });
  for (let n = 0; n < CROWD; n += AT_ONCE) {
    await Promise.all(Array.from({ length: AT_ONCE }, () => write(context.unique('guest'))));
  }
}
