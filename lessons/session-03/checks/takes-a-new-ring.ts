import { killAll } from '../../shared/kill-all.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'takes-a-new-ring',
  property: 'All nodes switch to a new ring, and still have it after a crash',
  services: NODES,
  settings: ring,
  async run(context) {
    const nodes = ['node1', 'node2'];
    await new Store(context).changeRing('node1', nodes);
    await killAll(context, NODES);
    for (const node of NODES) await expectFields(context, node, 'GET /_ring', { nodes });
  },
});
