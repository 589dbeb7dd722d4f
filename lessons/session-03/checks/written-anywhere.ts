import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'written-anywhere',
  property: 'You can write and read a key through any node, but only its owner stores it',
  hints: [
    "A client doesn't know the ring. What does a node do with a key that isn't its own?",
    "Look at ownersOf, and at where the provided code calls it: a request for another node's key goes to its owner, and the response comes back unchanged.",
  ],
  chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const rule = ringRule(NODES, { vnodes: 64, replicas: 1 });
    // Like the README: curl, without a header.
    const curl = await context.node('node1').call('PUT', '/key', undefined, {
      raw: '{"value": "data"}',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    });
    context.expectStatus(curl, 200, `curl -X PUT /key -d '{"value": "data"}' at node1`);
    await store.expectValue('node2', 'key', 'data', 'written through node1');
    const prefix = context.unique('anywhere');
    const values: unknown[] = [
      null,
      false,
      0,
      '',
      [],
      { deep: [[1.5]] },
      'Grüße 日本語',
      'x'.repeat(100_000),
      7,
    ];
    for (const [n, value] of values.entries()) {
      const key = `${prefix}-${n}`;
      const [owner] = rule(key);
      const first = await store.write(NODES[n % 3]!, key, value);
      for (const node of NODES) {
        const entry = await store.expectValue(node, key, value, `written at ${NODES[n % 3]}`);
        context.expectEqual(entry.servedBy, owner, `servedBy of ${key} at ${node}`);
        context.expectEqual(entry.version, first.version, `the version of ${key} at ${node}`);
      }
    }
    for (const node of NODES) {
      const held = [...(await store.local(node)).keys()].filter((key) => key.startsWith(prefix));
      const foreign = held.filter((key) => rule(key)[0] !== node);
      context.expect(foreign.length === 0, {
        expected: `with REPLICAS=1, ${node} holds only its own keys`,
        seen: `GET /_local shows ${foreign[0]}, which belongs to ${rule(foreign[0] ?? '')[0]}`,
        about: { nodes: [node], values: [foreign[0]] },
      });
      const own = values.map((_, n) => `${prefix}-${n}`).filter((key) => rule(key)[0] === node);
      const missing = own.filter((key) => !held.includes(key));
      context.expect(missing.length === 0, {
        expected: `GET /_local at ${node} shows all keys that it owns`,
        seen: `${missing[0]} is missing`,
        about: { nodes: [node], values: [missing[0]] },
      });
    }
    context.fact(`${values.length} values came back unchanged from all three nodes`);
  },
};
