import { stageCheck } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'lists-its-entries',
  property: 'A node lists the entries that it holds',
  services: NODES,
  settings: ring,
  async run(context) {
    const store = new Store(context);
    await store.write('node1', 'banana', 'ripe');
    await store.expectHeld(['node1'], 'banana', 'ripe');
    await store.erase('node1', 'banana');
    await store.expectHeld(['node1'], 'banana', undefined);
  },
});
