import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { readsAndWrites, withEachNodeDown } from '../../shared/each-node-down.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'any-node-can-fail',
  property: 'Whichever node is down, you can read and write at each of the others',
  hints: [
    'One of three nodes is dead, so every write needs both of the others. Does the request reach the one that leads now, and does the other one accept its entries?',
    'majorityIndex needs only two of three nodes. And the provided code forwards each request to the node that leads right now.',
    "A node that was down earlier is behind, and a new leader doesn't know how far. When that node refuses a `Replicate`, the next one has to begin earlier.",
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  ...withElections,
  run: (context: CheckContext) =>
    withEachNodeDown(context, readsAndWrites(context, new KeyValues(context)), new StoreCluster(context)),
};
