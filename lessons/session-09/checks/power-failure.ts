import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { tryCommand } from '../../consensus/commands.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type Acknowledged, expectConfirmedOnDisks, expectOnDisks } from '../../shared/acknowledged.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment the power fails, no node loses an entry that it has confirmed',
  hints: [
    'When the leader counts the nodes that have an entry, is it on the disk of each, including its own?',
    'Set effects.persist whenever the log changes. The shell then writes it to disk before the response leaves.',
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  ...withElections,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const begin = () => commandTheLeader(context, cluster);
    const count =
      (await failAfterEachMessage(context, NODES, begin)) + (await failWithSlowDisks(context, NODES, begin));
    context.fact(`the power failed at ${count} different moments`);
  },
};

/** Two clients send a command at about the same time. */
async function commandTheLeader(context: CheckContext, cluster: RaftCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const written: Acknowledged[] = [];
  const send = async (value: number) => {
    const key = context.unique('kept');
    const response = await tryCommand(context, node, key, value);
    if (response?.status === 200) written.push({ key, value, ...response.body, step: response });
  };
  return {
    leader: node,
    run: () => Promise.all([send(1), send(2)]),
    expectKept: async () => {
      const logs = await Promise.all(NODES.map((each) => cluster.log(each)));
      expectOnDisks(context, written, logs);
      await expectConfirmedOnDisks(context, '/raft', new Map(NODES.map((each, n) => [each, logs[n]!])));
    },
  };
}
