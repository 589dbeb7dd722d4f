import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** Long enough for a write to be in the leader's log, ms. */
const WRITTEN_MS = 100;

export const check = stageCheck({
  id: 'waits-for-a-majority',
  property: "The leader doesn't acknowledge or show a write that no follower has",
  services: NODES,
  ...withElections,
  async run(context) {
    const store = new KeyValues(context);
    const { node } = await new StoreCluster(context).leader();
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
