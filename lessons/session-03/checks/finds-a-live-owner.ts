import type { CheckContext } from '../../../src/verify/authoring.ts';
import { withEachNodeDown } from '../../shared/each-node-down.ts';
import { stageCheck } from '../../shared/stages.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

export const check = stageCheck({
  id: 'finds-a-live-owner',
  property: "MODE=ap with two owners: a node forwards a request to the owner that's still up",
  services: NODES,
  settings: { ...available, REPLICAS: '2' },
  timeLimits: ['REPLICA_TIMEOUT_MS'],
  run(context: CheckContext) {
    const store = new Store(context);
    const ownersOf = ringRule(NODES, { vnodes: 64, replicas: 2 });
    /** A new key that `first` and the third node own, in that order. */
    const keyOf = (first: string, stranger: string): string => {
      const key = context.unique('forwarded');
      const owners = ownersOf(key);
      return owners[0] === first && !owners.includes(stranger) ? key : keyOf(first, stranger);
    };
    return withEachNodeDown(context, async (node, when) => {
      for (const first of NODES.filter((other) => other !== node)) {
        const key = keyOf(first, node);
        await store.write(node, key, when);
        await store.expectValue(node, key, when, when);
      }
    });
  },
});
