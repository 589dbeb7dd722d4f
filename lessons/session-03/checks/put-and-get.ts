import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';

export const check = stageCheck({
  id: 'put-and-get',
  property: 'A node stores a value and returns it',
  services: NODES,
  settings: ring,
  async run(context) {
    // node1 owns this key, so the check still passes once there's a ring.
    const entry = { key: 'banana', value: 'ripe', version: 1, servedBy: 'node1' };
    await expectFields(context, 'node1', 'PUT /banana', entry, { body: { value: 'ripe' } });
    await expectFields(context, 'node1', 'GET /banana', entry);
  },
});
