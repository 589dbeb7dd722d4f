import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const CLIENTS = 20;
const COMMANDS = 200;

export const check: Check = {
  id: 'far-behind',
  property: 'A follower that missed 200 commands catches up while the others go on',
  hints: [
    "The follower was dead for 200 commands. What does the leader send it first, and what if that doesn't fit?",
    'After a refusal, onAppendEntriesResponse lowers nextIndex by at least one and sends again at once. After a success, it sends whatever is still missing.',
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
    const log = await cluster.logsAgree();
    const ms = Math.round(performance.now() - began);
    expectInLog(context, clients.acknowledged, log, 'all logs');
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    context.fact(`${away} missed ${COMMANDS} commands and had them all ${ms} ms after it came back`);
  },
};
