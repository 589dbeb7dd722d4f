import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'deletes-a-key',
  property: 'A node deletes a key, and remembers its version',
  services: NODES,
  settings: ring,
  async run(context) {
    const about = { key: 'banana', servedBy: 'node1' };
    const gone = { error: 'no_such_key', ...about };
    await expectFields(context, 'node1', 'GET /banana', { ...gone, version: 0 }, { status: 404 });
    await new Store(context).write('node1', 'banana', 'ripe');
    await expectFields(context, 'node1', 'DELETE /banana', { ...about, version: 2 });
    await expectFields(context, 'node1', 'GET /banana', { ...gone, version: 2 }, { status: 404 });
  },
});
