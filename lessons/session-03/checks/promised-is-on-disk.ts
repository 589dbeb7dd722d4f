import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { killAll } from '../../shared/kill-all.ts';
import { decided } from '../../shared/repeat-until.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

const KEYS = 20;

export const check: Check = {
  id: 'promised-is-on-disk',
  property: 'A write that got a 200 is still there after all three nodes are killed at once',
  hints: [
    'Each owner said that it has the value. Where is the value if the owner dies a moment later?',
    'An owner appends the entry and awaits sync before it says yes. The provided code does that. Does yours wait for it?',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  live: 'real processes are killed, and their disks are real',
  services: NODES,
  settings: refusing,
  async run(context: CheckContext) {
    const store = new Store(context);
    const mark = context.unique('kept');
    const written = new Map<string, number>();
    for (let n = 0; n < KEYS; n++) {
      const { version } = await store.write(NODES[n % 3]!, `${mark}-${n}`, n);
      written.set(`${mark}-${n}`, version);
    }
    const deletion = await store.erase('node1', `${mark}-0`);
    await killAll(context, NODES);
    await context.eventually('the nodes find each other again', async () => {
      const response = await store.get('node1', `${mark}-1`);
      return response.status !== 503;
    });
    for (let n = 1; n < KEYS; n++) {
      const entry = await store.expectValue(
        NODES[(n + 1) % 3]!,
        `${mark}-${n}`,
        n,
        'written before all nodes were killed',
      );
      context.expectEqual(entry.version, written.get(`${mark}-${n}`), `the version of ${mark}-${n}`);
    }
    await store.expectGone('node2', `${mark}-0`, 'deleted before all nodes were killed');
    const { body } = await decided(context, `GET /${mark}-0 at node3`, 404, () =>
      store.get('node3', `${mark}-0`),
    );
    context.expectEqual(body?.version, deletion.version, `the version of the deleted ${mark}-0`);
    context.fact(`${KEYS} writes and a deletion were there after all three nodes were killed`);
  },
};
