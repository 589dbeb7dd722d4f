import type { CheckContext } from '../../../src/verify/authoring.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

const BEFORE = ['node1', 'node2'];
const KEYS = Array.from({ length: 30 }, (_, n) => `key-${n}`);

export const check = stageCheck({
  id: 'copy-fails',
  property: "If a key can't be copied to its new owner, the ring stays as it was",
  hints: [
    'node1 reaches both other nodes, but node2 has keys for node3, and that link is cut. Has node2 finished its round?',
    'A node confirms the first round only after every new owner has confirmed its entries. Otherwise, no node may switch.',
  ],
  services: NODES,
  settings: { ...ring, REPLICA_TIMEOUT_MS: '500', RING_TIMEOUT_MS: '1500' },
  timeLimits: ['REPLICA_TIMEOUT_MS', 'RING_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const store = new Store(context);
    const ownerOn = (nodes: readonly string[], key: string) =>
      ringRule(nodes, { vnodes: 64, replicas: 1 })(key)[0];
    const key = KEYS.find((key) => ownerOn(BEFORE, key) === 'node2' && ownerOn(NODES, key) === 'node3')!;
    await store.changeRing('node1', BEFORE);
    await store.write('node1', key, 'kept');
    await context.faults.partition([['node2'], ['node3']]);
    const change = () =>
      context
        .node('node1')
        .call('PUT', '/_ring', { nodes: NODES }, { timeoutMs: context.scaleTimeout(20_000) });
    const response = await change();
    // Nodes that hand over their keys by way of node1 can succeed.
    context.expectStatus(response, [200, 503], "PUT /_ring at node1, while node2 can't reach node3,");
    const nodes = response.status === 200 ? NODES : BEFORE;
    await store.expectValue('node1', key, 'kept', `it was at node2, and PUT /_ring got a ${response.status}`);
    for (const node of NODES) await expectFields(context, node, 'GET /_ring', { nodes });

    await context.faults.heal();
    await store.write('node1', key, 'written since');
    await repeatUntil(
      context,
      'PUT /_ring gets a 200 after the network heals',
      change,
      ({ status }) => status === 200,
    );
    await store.expectValue('node3', key, 'written since', 'node3 has joined');
  },
});
