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
    'One of three nodes is dead. Does the request need that node, or is it still sent there?',
    'majorityIndex needs only two of three nodes. And the provided code forwards each request to the node that leads right now.',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  ...withElections,
  run: (context: CheckContext) =>
    withEachNodeDown(context, readsAndWrites(context, new KeyValues(context)), new StoreCluster(context)),
};
