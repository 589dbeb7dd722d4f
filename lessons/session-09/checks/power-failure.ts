import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { tryCommand } from '../../consensus/commands.ts';
import { NODES } from '../../consensus/nodes.ts';
import { electing } from '../../consensus/settings.ts';
import { type Acknowledged, expectConfirmedOnDisks, expectOnDisks } from '../../shared/acknowledged.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';

export const check: Check = {
  id: 'power-failure',
  promise: 'At whatever moment the power fails, no node loses an entry that it has confirmed',
  hints: [
    'When the leader counts the nodes that have an entry, is it on the disk of each, including its own?',
    'Set effects.persist whenever the log changes. The provided shell then writes it to disk before the response leaves.',
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  settings: electing,
  liveCannotShow: 'whether a node calls fsync',
  async run(trial: Trial) {
    const cluster = new RaftCluster(trial);
    const begin = () => commandTheLeader(trial, cluster);
    const count =
      (await failAfterEachMessage(trial, NODES, begin)) + (await failWithSlowDisks(trial, NODES, begin));
    trial.fact(`the power failed at ${count} different moments`);
  },
};

/** Two clients send a command at about the same time. */
async function commandTheLeader(trial: Trial, cluster: RaftCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const written: Acknowledged[] = [];
  const send = async (value: number) => {
    const key = trial.unique('kept');
    const response = await tryCommand(trial, node, key, value);
    if (response?.status === 200) written.push({ key, value, ...response.body });
  };
  return {
    leader: node,
    run: () => Promise.all([send(1), send(2)]),
    expectKept: async () => {
      const logs = await Promise.all(NODES.map((each) => cluster.log(each)));
      expectOnDisks(trial, written, logs);
      await expectConfirmedOnDisks(trial, '/raft', new Map(NODES.map((each, n) => [each, logs[n]!])));
    },
  };
}
