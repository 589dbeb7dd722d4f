import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../consensus/settings.ts';
import { expectInLog } from '../../shared/acknowledged.ts';

const ONLY_LEADERS: Hints = [
  'Only the leader may add a command to the log. What does a follower tell the client instead?',
  "A node that doesn't lead changes nothing, and leaves effects.proposed null.",
];

export const check: Check = {
  id: 'command-is-an-entry',
  property: "All nodes commit and apply each command, and a node that isn't the leader says which one is",
  hints: [
    'The leader has added the command to its log. What has to happen before it can say "done"?',
    'onAppendEntries accepts the entry, onAppendEntriesResponse notes who has it, and advanceCommitIndex sees that a majority does. Which of them never gets there?',
    'A follower accepts the entry, the leader notes that and commits it, and its next messages tell the followers. Which step is missing in the timeline?',
  ],
  chapter: 'consensus/14-log-replication.md#one-log',
  live: 'a real majority has the entry',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what the checks before it try on a single node.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader } = await cluster.leader({ withinMs: 8 * ELECTION_MAX_MS });
    const first = await command(context, leader, context.unique('first'), 1);
    const second = await command(context, leader, context.unique('second'), { two: ['Zürich', null] });
    context.expect(second.index > first.index && first.index >= 2, {
      expected:
        'the first command has index 2 or higher (1 is the entry that the leader wrote itself), and the second a higher one',
      seen: `${first.index} and ${second.index}`,
    });
    await cluster.applied(second.index);
    const log = await cluster.logsAgree();
    context.expectEqual(
      log[first.index - 1]?.command?.value,
      1,
      `the value in entry ${first.index} of all logs`,
      { about: { fields: { index: first.index } } },
    );
    context.expectEqual(
      log[second.index - 1]?.command?.value,
      { two: ['Zürich', null] },
      `the value in entry ${second.index} of all logs`,
      { about: { fields: { index: second.index } } },
    );
    expectInLog(context, [first], log, 'all logs');
    for (const node of without(leader))
      await withHints(ONLY_LEADERS, () => expectNotLeader(context, node, leader));
    context.fact(`two commands became entries ${first.index} and ${second.index} on all nodes`);
  },
};

async function expectNotLeader(context: CheckContext, node: string, leader: string): Promise<void> {
  const what = `POST /command at ${node}, while ${leader} leads,`;
  const response = await context.node(node).call('POST', '/command', { key: 'elsewhere', value: 1 });
  // This node may have just been elected.
  if (response.status === 200) return;
  context.expectStatus(response, 421, what);
  context.expectEqual(response.body?.error, 'not_leader', `the error of ${what}`);
  const named = response.body?.leader;
  context.expect(named === null || (NODES as readonly string[]).includes(named), {
    expected: `${what} names the leader, or null`,
    seen: JSON.stringify(named),
  });
}
