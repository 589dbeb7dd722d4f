import { stageCheck } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'copies-a-write',
  property: 'With REPLICAS=3, a write reaches all three owners',
  services: NODES,
  settings: refusing,
  async run(context) {
    const store = new Store(context);
    await store.write('node1', 'color', 'blue');
    await store.expectHeld(NODES, 'color', 'blue');
  },
});
