import { stageCheck } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'owners-catch-up',
  property: 'An owner that was cut off catches up, even if nobody reads or writes',
  services: NODES,
  settings: refusing,
  async run(context) {
    const store = new Store(context);
    for (const key of ['color', 'size']) await store.write('node1', key, 'old');
    await context.faults.isolate('node3');
    await store.write('node1', 'color', 'red');
    await store.erase('node1', 'size');
    await context.faults.heal();
    await store.expectHeld(NODES, 'color', 'red');
    await store.expectHeld(NODES, 'size', undefined);
  },
});
