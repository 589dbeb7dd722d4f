import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

const WRITES = 5;

export const check: Check = {
  id: 'simultaneous-writes',
  property:
    'MODE=cp: if a node writes a key many times at once, each write has its own version, and the highest one wins',
  hints: [
    'Between asking the owners for the highest version and storing the next one, time passes. What else can happen on the same node?',
    "The provided code looks at the node's own copy again, right before it chooses the version.",
  ],
  chapter: 'promises/store.md#client-api',
  services: NODES,
  settings: refusing,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('busy');
    const numbers = Array.from({ length: WRITES }, (_, at) => at);
    const written = await Promise.all(numbers.map((value) => store.write('node1', key, value)));
    const versions = new Set(written.map(({ version }) => version));
    const byVersion = Map.groupBy(numbers, (n) => written[n]!.version);
    const [first, second] = [...byVersion.values()].find(({ length }) => length > 1) ?? [];
    const writeOf = (value?: number) =>
      context.lastRequest('node1', `PUT /${key}`, JSON.stringify({ value }));
    context.expect(versions.size === WRITES, {
      expected: `${WRITES} simultaneous writes of ${key} at node1 have ${WRITES} different versions`,
      seen: `only ${versions.size}, so nobody can tell which write came last`,
      impact: `different writes of ${key} get the same version, so no node can tell which came last`,
      shownBy: [writeOf(first), writeOf(second)],
      about: { nodes: ['node1'], values: [key] },
    });
    const last = written.reduce((one, other) => (one.version > other.version ? one : other));
    for (const node of NODES)
      await store.expectValue(node, key, last.value, `has the highest version, ${last.version}`);
    context.fact(`${WRITES} writes at once had ${WRITES} versions`);
  },
};
