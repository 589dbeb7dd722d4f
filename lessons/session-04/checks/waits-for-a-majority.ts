import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** Long enough for a write to be in the leader's log, ms. */
const WRITTEN_MS = 100;

export const check = stageCheck({
  id: 'waits-for-a-majority',
  property: 'The leader acknowledges and shows a write once a majority has it, and no sooner',
  hints: [
    'How many of the three nodes can have this write, counting the leader? Is that enough to commit it?',
    "Whenever a follower confirms entries, or the leader's own `log.sync` finishes, find the highest index that `peers.majority` nodes have reached. Commit only there, and let `write` wait.",
  ],
  services: NODES,
  ...withElections,
  async run(context) {
    const store = new KeyValues(context);
    const { node } = await new StoreCluster(context).leader();
    await store.write(node, 'color', 'red');
    await context.faults.isolate(without(node)[0]!);
    await store.write(node, 'color', 'blue');
    await context.faults.isolate(node);
    const writes = Promise.all([store.put(node, 'alone', 'alone'), store.remove(node, 'color')]);
    const read = context
      .elapse(WRITTEN_MS)
      .then(() => store.expectValueOrNothing(node, 'color', 'blue', "its deletion isn't committed"));
    const [responses] = await Promise.all([writes, read]);
    for (const response of responses)
      context.expectStatus(response, [503, 504], `a write at ${node}, which is cut off,`);
  },
});
