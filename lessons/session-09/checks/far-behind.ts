import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { divided, NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const CLIENTS = 20;
const COMMANDS = 200;
/** Enough for a few elections and a round trip for each command, but not for a heartbeat for each, ms. */
const CATCH_UP_MS = 8_000;

export const check: Check = {
  id: 'far-behind',
  property: 'A follower that missed 200 commands catches up while the others go on',
  hints: [
    "The follower was dead for 200 commands. What does the leader send it first, and what if that doesn't fit?",
    'After a refusal, onAppendEntriesResponse lowers nextIndex by at least one and sends again at once. After a success, it sends whatever is still missing.',
    'After a refusal, go back by at least one entry, and send again in the same step. After a success, send whatever is still missing.',
  ],
  chapter: 'consensus/14-log-replication.md#repairing-a-log',
  services: NODES,
  ...withElections,
  worthKeeping: "It's how a follower falls behind in real life; finds-where-logs-part is narrower.",
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader } = await cluster.leader();
    const [away] = without(leader) as [string];
    await context.faults.kill(away);
    const clients = startCommandClients(context, without(away), CLIENTS);
    await clients.more(COMMANDS);
    await context.faults.restart(away);
    const began = performance.now();
    await clients.more(CLIENTS);
    await clients.stop();
    const log = await cluster.logsAgree(cluster.nodes, check.hints);
    const ms = Math.round(performance.now() - began);
    expectInLog(context, clients.acknowledged, log, 'all logs');
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    await catchesUpWithNewLeader(context, cluster);
    context.fact(`${away} missed ${COMMANDS} commands and had them all ${ms} ms after it came back`);
  },
};

/** A new leader doesn't know where the follower's log ends, and can't commit anything without it. */
async function catchesUpWithNewLeader(context: CheckContext, cluster: RaftCluster): Promise<void> {
  const { node: leader } = await cluster.leader();
  const { needed, spare } = divided(leader);
  for (const node of spare) await context.faults.kill(node);
  const clients = startCommandClients(context, [leader, ...needed], CLIENTS);
  await clients.more(COMMANDS);
  await clients.stop();
  await context.faults.kill(leader);
  const away = spare[0]!;
  await context.faults.restart(away);
  const { index } = clients.acknowledged.at(-1)!;
  let has = 0;
  const hasAll = async () => {
    has = (await cluster.status(away)).lastLogIndex;
    return has >= index;
  };
  await context.eventually(
    `${away}, which missed ${COMMANDS} commands, gets them from a new leader`,
    hasAll,
    {
      withinMs: CATCH_UP_MS,
      seen: () => `its log ends at ${has}, not at ${index}`,
      about: { nodes: [away] },
      hints: [
        'A new leader begins at the end of its log, and may need hundreds of steps back. How long does each one take?',
        'Send the next message as soon as you have the response to the last one, without waiting for a heartbeat.',
      ],
    },
  );
}
