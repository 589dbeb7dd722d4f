import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { type Acknowledged, expectOnDisks } from '../../shared/acknowledged.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { electing } from '../../store/settings.ts';

export const check: Check = {
  id: 'power-failure',
  promise: 'At whatever moment the power fails, a majority has every acknowledged write on disk',
  hints: [
    'The leader counted the nodes that have the entry. Was it on the disk of each, including its own?',
    'takeOver returns true only after log.sync, and write waits for leadership.store. Until then, the entry is only in memory.',
  ],
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  settings: electing,
  liveCannotShow: 'whether a node calls fsync',
  async run(trial: Trial) {
    const cluster = new StoreCluster(trial);
    const begin = () => writeToLeader(trial, cluster);
    const count =
      (await failAfterEachMessage(trial, NODES, begin)) + (await failWithSlowDisks(trial, NODES, begin));
    trial.fact(`the power failed at ${count} different moments`);
  },
};

/** Two clients write at about the same time. */
async function writeToLeader(trial: Trial, cluster: StoreCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const written: Acknowledged[] = [];
  const write = async (value: number) => {
    const key = trial.unique('kept');
    const { response } = await trial.node(node).try('PUT', pathOf(key), { value });
    if (response?.status === 200) written.push({ key, value, index: response.body.version });
  };
  return {
    run: () => Promise.all([write(1), write(2)]),
    expectKept: async () =>
      expectOnDisks(trial, written, await Promise.all(NODES.map((each) => cluster.log(each)))),
  };
}
