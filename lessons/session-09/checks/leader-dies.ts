import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { startCommandClients } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const CLIENTS = 5;
const COMMANDS = 25;

export const check: Check = {
  id: 'leader-dies',
  property:
    'If the leader is killed under load, another node takes over, and no acknowledged command is lost',
  hints: [
    'The dead leader had acknowledged commands. Which nodes have them, and can a node without them be elected?',
    "Report success only for what's on disk (onAppendEntries), commit only what a majority has (advanceCommitIndex), and don't vote for a log that's behind (onRequestVote).",
    "Set `effects.persist` whenever the log changes, commit only what a majority has, and don't vote for a log that's behind.",
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  live: 'a real leader is killed, and the others go on',
  services: NODES,
  ...withElections,
  worthKeeping:
    'This is what the session is about. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    const clients = startCommandClients(context, NODES, CLIENTS);
    await clients.more(COMMANDS);
    await cluster.expectCommittedIsFinal();
    const before = clients.acknowledged.length;
    await context.faults.kill(old.node);
    const next = await cluster.successorOf(old);
    await clients.more(COMMANDS);
    await cluster.expectCommittedIsFinal(without(old.node));
    await clients.stop();
    await context.faults.restart(old.node);
    const log = await cluster.logsAgree();
    expectInLog(context, clients.acknowledged, log, 'all logs');
    await cluster.applied(clients.acknowledged.at(-1)!.index);
    await cluster.expectCommittedIsFinal();
    context.fact(
      `${next.node} took over from ${old.node}, and all ${clients.acknowledged.length} acknowledged commands are there, ${before} of them from before the kill`,
    );
  },
};
