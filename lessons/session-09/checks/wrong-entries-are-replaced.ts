import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command, tryCommand } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { electing } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const DRAFTS = 4;

export const check: Check = {
  id: 'wrong-entries-are-replaced',
  promise:
    'Entries that an isolated leader wrote are never acknowledged, and are replaced by those that a majority committed',
  hints: [
    'A leader is isolated and keeps writing. What are these entries worth, and how do they disappear?',
    "onAppendEntries removes entries from the first one whose term differs from the leader's, and accepts the leader's entries instead.",
  ],
  chapter: 'consensus/14-log-replication.md#repairing-a-log',
  services: NODES,
  settings: electing,
  worthKeeping: 'It shows in a cluster what conflicts-are-cut checks on a single node.',
  async run(trial: Trial) {
    const cluster = new RaftCluster(trial);
    const old = await cluster.leader();
    await cluster.logsAgree();
    await trial.faults.isolate(old.node);
    const drafts = Array.from({ length: DRAFTS }, () =>
      tryCommand(trial, old.node, trial.unique('draft'), 'draft'),
    );
    const among = without(old.node);
    const next = await cluster.successorOf(old);
    const written = [
      await command(trial, next.node, trial.unique('kept'), 1, among),
      await command(trial, next.node, trial.unique('kept'), 2, among),
    ];
    await cluster.expectCommittedIsFinal();
    const responses = await Promise.all(drafts);
    for (const response of responses) {
      trial.expect(response?.status !== 200, {
        expected: `the isolated ${old.node} acknowledges no command, because the others don't have it`,
        seen: `200 ${JSON.stringify(response?.body)}`,
        about: { nodes: [old.node], message: response },
      });
    }
    const statuses = responses.map((response) => response?.status ?? 'nothing').join(', ');
    await trial.faults.heal();
    expectInLog(trial, written, await cluster.logsAgree(), 'all logs after the network healed');
    await cluster.applied(written[1]!.index);
    await cluster.expectCommittedIsFinal();
    await cluster.expectOneLeaderATerm();
    trial.fact(
      `${old.node} returned ${statuses} while it was isolated, and what ${next.node} committed is in all logs`,
    );
  },
};
