import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues, pathOf } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';
import { startWriters } from '../../store/writers.ts';

const CLIENTS = 40;
const WRITES = 200;

const COUNTS_COPIES: Hints = [
  'One follower is dead, and has far fewer entries than the others. Which is the highest index that two of the three nodes have?',
  "Sort the three indexes as numbers, including the leader's own, and take the one that a majority has reached.",
];

const SENDS_AGAIN: Hints = [
  'The follower was dead when the leader sent this entry, and no client writes anymore. What makes the leader send it again?',
  'With each heartbeat, check whether that follower has confirmed the whole log.',
];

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

/** Neither a write nor an election prompts the leader to send the entry again. */
async function missesTheLastWrite(context: CheckContext, cluster: StoreCluster): Promise<void> {
  const { node: leader } = await cluster.leader();
  const [away] = without(leader) as [string];
  await context.faults.kill(away);
  await new KeyValues(context).write(leader, context.unique('last'), 'last');
  await context.faults.restart(away);
  await cluster.logsAgree(NODES, SENDS_AGAIN);
}

export const check: Check = {
  id: 'far-behind',
  property: 'A follower that missed 200 writes catches up while the others go on',
  hints: [
    'The follower was dead for 200 writes. What does the leader send it first, and what if the entries before that are missing?',
    'takeOver returns false if entries before the new ones are missing. The provided code then asks for them.',
    'For each follower, keep the index to send next. Lower it after a refusal, and send again with each heartbeat until the follower has confirmed everything.',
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
    await withHints(COUNTS_COPIES, () => writers.more(WRITES));
    await writers.stop();
    await withHints(COUNTS_COPIES, () => nobodyElseHasIt(context, leader));
    await context.faults.restart(away);
    const began = performance.now();
    expectInLog(context, writers.acknowledged, await cluster.logsAgree(NODES, check.hints), 'all logs');
    const ms = Math.round(performance.now() - began);
    await missesTheLastWrite(context, cluster);
    context.fact(`${away} missed ${WRITES} writes and had them all ${ms} ms after the last one`);
  },
};
