import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'hands-over-keys',
  property: 'Before the ring changes, the new owners get their keys',
  services: NODES,
  settings: ring,
  async run(context) {
    const store = new Store(context);
    const keys = ['apple', 'banana', 'color'];
    for (const key of keys) await store.write('node1', key, key);
    const { version } = await store.erase('node1', 'apple');
    await store.changeRing('node1', ['node3']);
    for (const key of ['banana', 'color']) await store.expectHeld(['node3'], key, key);
    await expectFields(context, 'node3', 'GET /apple', { version }, { status: 404 });
  },
});
