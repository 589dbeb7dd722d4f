import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command } from '../../consensus/commands.ts';
import { MAJORITY, NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type Acknowledged, expectInLog } from '../../shared/acknowledged.ts';
import { killAll } from '../../shared/kill-all.ts';

const COMMANDS = 12;

export const check: Check = {
  id: 'promised-is-on-disk',
  property:
    'Acknowledged commands are still there after all nodes are killed at once, and are committed again',
  hints: [
    'A majority said that it has the entry. Where is the entry if all of them die a moment later?',
    "Set effects.persist whenever the log changes. After the restart, no node knows what was committed. The new leader's first entry settles that.",
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  live: 'real processes are killed, and their disks are real',
  services: NODES,
  ...withElections,
  worthKeeping:
    "It tests the guarantee itself; taken-is-on-disk is narrower, and doesn't depend on which node leads.",
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader, term } = await cluster.leader();
    const written: Acknowledged[] = [];
    for (let n = 0; n < COMMANDS; n++)
      written.push(await command(context, leader, context.unique('kept'), n));
    await killAll(context, NODES);
    await cluster.leader({ after: term });
    expectInLog(context, written, await cluster.logsAgree(), 'all logs after all nodes were killed');
    // No client sends anything, so the new leader commits what it found with an entry of its own.
    await cluster.applied(written.at(-1)!.index);
    await keepsItsFirstEntry(context, cluster);
    context.fact(`${COMMANDS} commands were there, and committed, after all nodes were killed`);
  },
};

/** With a bare majority, a leader commits its first entry only by counting its own copy. No command follows it. */
async function keepsItsFirstEntry(context: CheckContext, cluster: RaftCluster): Promise<void> {
  const old = await cluster.leader();
  const among = without(old.node).slice(0, MAJORITY);
  for (const node of without(...among)) await context.faults.kill(node);
  const { id, commitIndex, lastLogTerm } = await context.eventually(
    'a new leader commits its first entry',
    async () => {
      const all = await Promise.all(among.map((node) => cluster.status(node)));
      return all.find(
        (it) => it.state === 'leader' && it.lastLogTerm > old.term && it.commitIndex === it.lastLogIndex,
      );
    },
  );
  await Promise.all(among.map((node) => context.faults.kill(node)));
  await context.faults.restart(id);
  const log = await cluster.log(id);
  context.expect(log[commitIndex - 1]?.term === lastLogTerm, {
    expected: `after a restart, ${id} still has entry ${commitIndex}, which it committed by counting its own copy`,
    seen: `its log ends at ${log.length}`,
    about: { nodes: [id], fields: { index: commitIndex } },
    hints: [
      'A new leader writes an entry without a command. When does that entry reach its own disk?',
      "Save the log whenever it changes, even if the entry isn't a client's.",
    ],
  });
}
