import type { CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';
import { readsAndWrites, withEachNodeDown } from '../../shared/each-node-down.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longRun } from '../long-run.ts';

export const check = stageCheck({
  id: 'any-node-can-fail',
  property: 'Whichever node is down, you can read and write at each of the others',
  services: NODES,
  ...withElections,
  longRun,
  run: (context: CheckContext) =>
    withEachNodeDown(context, readsAndWrites(context, new KeyValues(context)), new Cluster(context, NODES)),
});
