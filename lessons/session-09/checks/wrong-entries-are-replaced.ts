import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command, tryCommand } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const DRAFTS = 4;

export const check: Check = {
  id: 'wrong-entries-are-replaced',
  property:
    'Entries that an isolated leader wrote are never acknowledged, and are replaced by those that a majority committed',
  hints: [
    'A leader is isolated and keeps writing. What are these entries worth, and how do they disappear?',
    "onAppendEntries removes entries from the first one whose term differs from the leader's, and accepts the leader's entries instead.",
    "The old leader becomes a follower. It calls `cutFrom` at the first entry whose term differs from the new leader's, and takes that leader's entries instead.",
  ],
  chapter: 'consensus/14-log-replication.md#repairing-a-log',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what conflicts-are-cut checks on a single node.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    await cluster.logsAgree();
    await context.faults.isolate(old.node);
    const drafts = Array.from({ length: DRAFTS }, () =>
      tryCommand(context, old.node, context.unique('draft'), 'draft'),
    );
    const among = without(old.node);
    const next = await cluster.successorOf(old);
    const written = [
      await command(context, next.node, context.unique('kept'), 1, among),
      await command(context, next.node, context.unique('kept'), 2, among),
    ];
    await cluster.expectCommittedIsFinal();
    const responses = await Promise.all(drafts);
    for (const response of responses) {
      context.expect(response?.status !== 200, {
        expected: `the isolated ${old.node} acknowledges no command, because the others don't have it`,
        seen: `200 ${JSON.stringify(response?.body)}`,
        about: { nodes: [old.node] },
        shownBy: [response],
      });
    }
    const statuses = responses.map((response) => response?.status ?? 'nothing').join(', ');
    await context.faults.heal();
    const log = await cluster.logsAgree(cluster.nodes, check.hints);
    expectInLog(context, written, log, 'all logs after the network healed');
    await cluster.applied(written[1]!.index);
    await cluster.expectCommittedIsFinal();
    await cluster.expectOneLeaderATerm();
    context.fact(
      `${old.node} returned ${statuses} while it was isolated, and what ${next.node} committed is in all logs`,
    );
  },
};
