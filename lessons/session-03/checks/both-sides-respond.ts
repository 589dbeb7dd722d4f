import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'both-sides-respond',
  property:
    'MODE=ap: during a cut, both sides accept writes, and once the network heals, the later one wins, and the other is listed as a conflict',
  hints: [
    'Two users wrote the same key on the two sides of the cut, and both were told "done". Which value wins, and what happens to the other one?',
    'In mode ap, one owner is enough, and merge chooses the larger timestamp on every node. The provided code lists the write that lost as a conflict.',
  ],
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  services: NODES,
  settings: available,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('cart');
    await store.write('node2', key, 'before');
    await context.faults.partition([['node1'], ['node2', 'node3']]);
    const pairs = [
      { key, first: 'node1', second: 'node3' },
      { key: context.unique('cart'), first: 'node3', second: 'node1' },
    ];
    for (const { key, first, second } of pairs) {
      await store.write(first, key, `earlier, at ${first}`);
      // The clocks agree here, so only the order of the two writes decides.
      await context.elapse(30);
      await store.write(second, key, `later, at ${second}`);
      await store.expectValue(first, key, `earlier, at ${first}`, 'its own side of the cut');
    }
    await context.faults.heal();
    for (const { key, first, second } of pairs) {
      const later = `later, at ${second}`;
      await store.expectAgreement(key, later, `every owner has the later write of ${key}: "${later}"`);
      // They must still agree a moment later.
      await context.elapse(3 * Number(available.RECONCILE_MS));
      for (const node of NODES) await store.expectValue(node, key, later, 'the owners had agreed on it');
      await listed(context, store, key, `earlier, at ${first}`);
    }
    context.fact(
      'both sides accepted writes; after the network healed, every owner has the later one, and the other is listed as a conflict',
    );
  },
};

/** The write that lost was acknowledged, so it must not disappear silently. */
async function listed(context: CheckContext, store: Store, key: string, lost: string): Promise<void> {
  await context.eventually(
    `the write that lost ("${lost}") is listed in GET /_conflicts at some node`,
    async () => {
      const lists = await Promise.all(NODES.map((node) => store.conflicts(node)));
      return lists.flat().some((entry) => entry.key === key && JSON.stringify(entry.lost).includes(lost));
    },
    { about: { values: [lost] } },
  );
}
