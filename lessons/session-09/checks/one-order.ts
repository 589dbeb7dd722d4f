import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const CLIENTS = 8;
const COMMANDS = 80;

export const check: Check = {
  id: 'one-order',
  property: 'When many clients send commands, each command gets its own index, the same on all nodes',
  hints: [
    'Commands arrive while others are on their way to the followers. When a follower responds, does it have everything that the leader has by then?',
    "onAppendEntriesResponse also gets the request: matchIndex is its prevLogIndex plus its number of entries, not the end of the leader's log.",
    "A success confirms only the entries in `input.sent`. The leader's log may have grown since that request left.",
  ],
  chapter: 'consensus/14-log-replication.md#one-log',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what the checks before it try on a single node.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader } = await cluster.leader();
    const clients = startCommandClients(context, NODES, CLIENTS);
    await clients.more(COMMANDS);
    await clients.stop();
    const { acknowledged } = clients;
    const indexes = new Set(acknowledged.map(({ index }) => index));
    context.expectEqual(
      indexes.size,
      acknowledged.length,
      'the number of different indexes that the commands got',
    );
    await cluster.applied(Math.max(...indexes));
    expectInLog(context, acknowledged, await cluster.logsAgree(), 'all logs');
    context.fact(
      `${acknowledged.length} commands from ${CLIENTS} clients, ordered by ${leader}, and the same in all logs`,
    );
  },
};
