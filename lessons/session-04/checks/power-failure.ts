import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { type Acknowledged, expectOnDisks } from '../../shared/acknowledged.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { electing } from '../../store/settings.ts';

/** The pause between two reads of a key that's being written, ms. */
const POLL_MS = 200;

export const check: Check = {
  id: 'power-failure',
  promise: 'At whatever moment the power fails, a majority has every acknowledged write on disk',
  hints: [
    'When the leader counts the nodes that have an entry, is it on the disk of each, including its own?',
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
    const count =
      (await failAfterEachMessage(trial, NODES, () => writeToLeader(trial, cluster))) +
      (await failWithSlowDisks(trial, NODES, () => writeAndRead(trial, cluster)));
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

/** One client writes, and another one reads that key. It's over as soon as either gets a 200. */
async function writeAndRead(trial: Trial, cluster: StoreCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const key = trial.unique('kept');
  const seen: Acknowledged[] = [];
  let isOver = false;
  const ask = async (method: 'PUT' | 'GET', body?: object) => {
    const { response } = await trial.node(node).try(method, pathOf(key), body);
    if (response?.status === 200) seen.push({ key, value: 1, index: response.body.version });
  };
  const poll = async () => {
    while (!isOver && seen.length === 0) {
      await trial.elapse(POLL_MS);
      if (!isOver) await ask('GET');
    }
  };
  return {
    leader: node,
    async run() {
      await Promise.race([ask('PUT', { value: 1 }), poll()]);
      isOver = true;
    },
    expectKept: async () =>
      expectOnDisks(trial, seen, await Promise.all(NODES.map((each) => cluster.log(each)))),
  };
}
