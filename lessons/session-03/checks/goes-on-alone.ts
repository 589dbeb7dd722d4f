import { stageCheck } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'goes-on-alone',
  property: "MODE=ap: an owner that's cut off still serves reads and writes",
  services: NODES,
  settings: available,
  async run(context) {
    const store = new Store(context);
    await context.faults.isolate('node1');
    await store.write('node1', 'cart', 'milk');
    await store.expectValue('node1', 'cart', 'milk', 'written there');
  },
});
