import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

const KEYS = 300;

export const check: Check = {
  id: 'owner-by-the-ring',
  property: 'The ring alone decides which node owns a key, and every node names the same owner',
  hints: [
    'A key belongs to the next point clockwise. What comes after the last point on the ring?',
    `Look at buildRing and ownersOf: put a point at each hash("node#i") and sort them. The key belongs to the first point that isn't before it, and after the last point, the ring starts over.`,
  ],
  chapter: 'data-store/04-data-partitioning.md#the-ring',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const rule = ringRule(NODES, { vnodes: 64, replicas: 1 });
    const keys = ['key', 'apple', 'banana', ...Array.from({ length: KEYS }, (_, n) => `key-${n}`)];
    const counts = new Map<string, number>();
    for (const key of keys) counts.set(rule(key)[0]!, (counts.get(rule(key)[0]!) ?? 0) + 1);
    await Promise.all(
      NODES.map(async (node, share) => {
        for (const key of keys.filter((_, index) => index % NODES.length === share)) {
          context.expectEqual(
            await store.owners(node, key),
            rule(key),
            `the owners of ${key}, according to ${node}`,
          );
        }
      }),
    );
    for (const node of NODES) {
      context.expectEqual(
        await store.owners(node, 'banana'),
        rule('banana'),
        `the owners of banana, according to ${node}`,
      );
    }
    context.fact(
      `${keys.length} keys: ${NODES.map((node) => `${node} owns ${counts.get(node) ?? 0}`).join(', ')}`,
    );
  },
};
