import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const CLIENTS = 5;
const COMMANDS = 30;
/**
 * The share of messages that each node's links lose. Every request and every response can get lost at both
 * ends, so about a third of all requests fail.
 */
const LOSS = 0.1;

export const check: Check = {
  id: 'bad-network',
  property:
    "Acknowledged commands survive a network that loses many messages, and a link that's cut between two nodes",
  hints: [
    'Messages get lost, arrive late, and get responses that no one is waiting for anymore. Which of them may change anything?',
    'A message from an earlier term, a response from an earlier term, and an old refusal must change nothing.',
  ],
  chapter: 'consensus/14-log-replication.md#what-may-go-wrong',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It catches bugs that no one has thought of. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader } = await cluster.leader();
    const clients = startCommandClients(context, NODES, CLIENTS);
    for (const node of NODES) await context.faults.loss(LOSS, node);
    await clients.more(COMMANDS);
    await cluster.expectCommittedIsFinal();
    await context.faults.heal();
    // A bridge: the leader can reach both others, but they can't reach each other.
    const [one, other] = without(leader) as [string, string];
    await context.faults.cut(one, other);
    await context.faults.cut(other, one);
    await clients.more(COMMANDS);
    await cluster.expectCommittedIsFinal();
    await context.faults.heal();
    await clients.stop();
    const log = await cluster.logsAgree();
    expectInLog(context, clients.acknowledged, log, 'all logs');
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    await cluster.expectCommittedIsFinal();
    await cluster.expectOneLeaderATerm();
    context.fact(`${clients.acknowledged.length} acknowledged commands, all of them in all logs`);
  },
};
