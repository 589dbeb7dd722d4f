import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';
import { startWriters } from '../../store/writers.ts';

const CLIENTS = 40;
const WRITES = 200;

/**
 * The dead node has far fewer entries than the others. No matter how the code counts copies, the leader alone
 * isn't a majority.
 */
async function nobodyElseHasIt(context: CheckContext, leader: string): Promise<void> {
  await context.faults.isolate(leader);
  const key = context.unique('alone');
  const { response } = await context.node(leader).try('PUT', pathOf(key), { value: 'alone' });
  if (response)
    context.expectStatus(response, [503, 504], `PUT /${key} at ${leader}, which can't reach the others,`);
  await context.faults.heal();
}

export const check: Check = {
  id: 'far-behind',
  property: 'A follower that missed 200 writes catches up while the others go on',
  hints: [
    'The follower was dead for 200 writes. What does the leader send it first, and what if the entries before that are missing?',
    'takeOver returns false if entries before the new ones are missing. The provided code then asks for them.',
  ],
  chapter: 'data-store/06-replication.md#catching-up',
  services: NODES,
  ...withElections,
  worthKeeping: "It's how a follower falls behind in real life; what-fits-is-taken is narrower.",
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const { node: leader } = await cluster.leader();
    const [away] = without(leader) as [string];
    await context.faults.kill(away);
    const writers = startWriters(context, without(away), CLIENTS);
    await writers.more(WRITES);
    await writers.stop();
    await nobodyElseHasIt(context, leader);
    await context.faults.restart(away);
    const began = performance.now();
    expectInLog(context, writers.acknowledged, await cluster.logsAgree(), 'all logs');
    const ms = Math.round(performance.now() - began);
    context.fact(`${away} missed ${WRITES} writes and had them all ${ms} ms after the last one`);
  },
};
