import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

const BEHIND_MS = 5_000;

export const check: Check = {
  id: 'clocks-disagree',
  property: 'MODE=ap: the larger timestamp wins even if the clock was wrong, and all owners agree',
  hints: [
    "node2's clock is five seconds behind. Which of two writes has the larger timestamp? Is it the later one?",
    "A write's timestamp comes from the clock of the node that writes it, and CLOCK_SKEW_MS says how wrong that clock is. merge goes by the timestamps alone, unless they're equal.",
  ],
  chapter: 'data-store/05-cap-theorem.md#last-write-wins',
  services: NODES,
  settings: available,
  async run(context: CheckContext) {
    const store = new Store(context);
    await context.faults.restart('node2', {
      settings: { ...available, CLOCK_SKEW_MS: String(-BEHIND_MS) },
    });
    const key = context.unique('price');
    await context.faults.partition([['node1', 'node3'], ['node2']]);
    await store.write('node1', key, 'earlier');
    await context.elapse(30);
    await store.write('node2', key, 'later');
    const { version } = await store.write('node2', key, 'later, with a slow clock');
    await context.faults.heal();
    const expected = 'all owners agree on the write with the larger timestamp, "earlier"';
    await store.expectAgreement(key, 'earlier', expected);
    const winner = await store.read('node2', key);
    context.expect(winner.version >= version, {
      expected: `the write that wins gets the higher of the two versions, ${version}, so that versions never go down`,
      seen: `node2 returns version ${winner.version}`,
    });
    context.fact(`the later write lost, because its node's clock was ${BEHIND_MS / 1000} s behind`);
  },
};
