import type { Check, CheckContext, Steps, Subject } from '../../../src/verify/authoring.ts';
import { outliers } from '../../shared/outliers.ts';
import { NODES } from '../../store/nodes.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

/**
 * A few keys are written at a time. With too many at once, the two writes of a key would rarely be in the
 * same millisecond.
 */
const ROUNDS = 6;
const AT_ONCE = 4;
const PAIRS = ROUNDS * AT_ONCE;

export const check: Check = {
  id: 'ties',
  property:
    'MODE=ap: even if both sides write a key in the same millisecond, all owners agree once the network heals',
  hints: [
    'Two writes can have the same timestamp, because a millisecond is a long time. Do both owners then choose the same one?',
    'Look at merge: merge(a, b) and merge(b, a) must return the same entry, even if the timestamps are equal.',
  ],
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  services: NODES,
  settings: available,
  async run(context: CheckContext) {
    const store = new Store(context);
    const mark = context.unique('tie');
    const keys = Array.from({ length: PAIRS }, (_, n) => `${mark}-${n}`);
    await context.faults.partition([['node1'], ['node2', 'node3']]);
    for (let round = 0; round < ROUNDS; round++) {
      const some = keys.slice(round * AT_ONCE, (round + 1) * AT_ONCE);
      await Promise.all(
        some.flatMap((key) => [store.write('node1', key, 'one'), store.write('node3', key, 'three')]),
      );
    }
    await context.faults.heal();
    let seen = '';
    let differing: Subject = {};
    let reads: Steps;
    await context.eventually(
      `all three nodes return the same value for each of ${PAIRS} keys`,
      async () => {
        for (const key of keys) {
          const responses = await Promise.all(NODES.map((node) => store.get(node, key)));
          const values = responses.map(({ body }) => body?.value);
          const other = values.findIndex((value) => value !== values[0]);
          if (other === -1) continue;
          reads = [responses[0], responses[other]];
          differing = { nodes: outliers(NODES, values), values: [key] };
          seen = `${key} is "${values[0]}" at node1 and "${values[other]}" at ${NODES[other]}`;
          return false;
        }
        return true;
      },
      {
        seen: () => seen,
        about: () => differing,
        impact: () => `${seen}, although the network has healed`,
        shownBy: () => reads,
      },
    );
    context.fact(`${PAIRS} keys were written on both sides at once, and all owners agree on each of them`);
  },
};
