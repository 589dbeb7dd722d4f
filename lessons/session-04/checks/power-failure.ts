import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type Acknowledged, expectOnDisks } from '../../shared/acknowledged.ts';
import { failAfterEachMessage, failWithSlowDisks, type Operation } from '../../shared/power-failure.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { pathOf } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** The pause between two reads of a key that's being written, ms. */
const POLL_MS = 200;

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment the power fails, a majority has every acknowledged write on disk',
  hints: [
    "Which copies did the leader count? Its own counts only after the sync, and a follower's only up to the end of a Replicate that it accepted, whatever its lastLogIndex says.",
    'takeOver returns true only after log.sync, and write waits for leadership.store. Until then, the entry is only in memory.',
    'A response\'s "lastLogIndex" can include entries whose sync is still running, so count from the request (see "Sending entries" in the contract). Likewise, `log.lastIndex` can grow during `await log.sync()`.',
  ],
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  ...withElections,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const count =
      (await failAfterEachMessage(context, NODES, () => writeToLeader(context, cluster))) +
      (await failWithSlowDisks(context, NODES, () => writeAndRead(context, cluster)));
    context.fact(`the power failed at ${count} different moments`);
  },
};

/** Two clients write at about the same time. */
async function writeToLeader(context: CheckContext, cluster: StoreCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const written: Acknowledged[] = [];
  const write = async (value: number) => {
    const key = context.unique('kept');
    const { response } = await context.node(node).try('PUT', pathOf(key), { value });
    if (response?.status === 200) written.push({ key, value, index: response.body.version, step: response });
  };
  return {
    run: () => Promise.all([write(1), write(2)]),
    expectKept: async () =>
      expectOnDisks(context, written, await Promise.all(NODES.map((each) => cluster.log(each)))),
  };
}

/** One client writes, and another one reads that key. It's over as soon as either gets a 200. */
async function writeAndRead(context: CheckContext, cluster: StoreCluster): Promise<Operation> {
  const { node } = await cluster.leader();
  const key = context.unique('kept');
  const seen: Acknowledged[] = [];
  let isOver = false;
  const ask = async (method: 'PUT' | 'GET', body?: object) => {
    const { response } = await context.node(node).try(method, pathOf(key), body);
    if (response?.status === 200) seen.push({ key, value: 1, index: response.body.version, step: response });
  };
  const poll = async () => {
    while (!isOver && seen.length === 0) {
      await context.elapse(POLL_MS);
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
      expectOnDisks(context, seen, await Promise.all(NODES.map((each) => cluster.log(each)))),
  };
}
