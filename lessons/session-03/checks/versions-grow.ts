import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'versions-grow',
  property: 'Each write of a key gets a higher version, and a deleted key is gone on every node',
  hints: [
    'A key is written, deleted, and written again. What does each node have to remember, so that it knows what came last?',
    "The provided code gives each write the highest version it has seen, plus one. A deletion gets one, too, and it isn't the same as writing null.",
  ],
  chapter: 'promises/store.md#client-api',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('counted');
    await store.expectGone('node1', key, 'it was never written');
    let last = 0;
    for (const [n, node] of [...NODES, ...NODES].entries()) {
      const { version } = await store.write(node, key, n);
      context.expect(version > last, {
        expected: `the write of ${key} at ${node} has a higher version than ${last}`,
        seen: `version ${version}`,
      });
      last = version;
    }
    for (const node of ['node2', 'node3']) {
      const { version } = await store.erase(node, key);
      context.expect(version > last, {
        expected: `the deletion of ${key} at ${node} has a higher version than ${last}`,
        seen: `version ${version}`,
      });
      last = version;
    }
    for (const node of NODES) await store.expectGone(node, key, 'deleted at node2 and node3');
    const { version } = await store.write('node3', key, 'again');
    context.expect(version > last, {
      expected: `a write after the deletion has a higher version than ${last}`,
      seen: `version ${version}`,
    });
    for (const node of NODES) await store.expectValue(node, key, 'again', 'written after it was deleted');
    context.fact(`six writes, two deletions, and another write: versions up to ${version}`);
  },
};
