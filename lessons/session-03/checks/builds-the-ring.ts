import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ringPoints } from '../ring-rule.ts';
import { ring } from '../settings.ts';

export const check = stageCheck({
  id: 'builds-the-ring',
  property: "A node knows every node's points on the ring",
  services: NODES,
  settings: ring,
  async run(context) {
    const points = ringPoints(NODES, 64);
    for (const node of NODES)
      await expectFields(context, node, 'GET /_ring', { nodes: NODES, vnodes: 64, replicas: 1, points });
  },
});
