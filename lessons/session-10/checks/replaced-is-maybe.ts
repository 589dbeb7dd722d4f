import type { Check } from '../../../src/verify/authoring.ts';
import { pathOf } from '../../consensus/key-values.ts';
import { expectMaybeWhenReplaced, unhurried } from '../../consensus/replaced-entry.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

export const check: Check = {
  id: 'replaced-is-maybe',
  property:
    "A write whose entry was replaced by another leader gets a 504 rather than the other entry's result",
  hints: [
    "Suppose that a client's write was entry 7. Then another leader took over and entry 7 was applied. Is it the same entry?",
    'Only index and term together identify an entry. Entry 7 from term 8 says nothing to a client that waits for entry 7 from term 3.',
  ],
  chapter: 'consensus/15-consensus-system.md#maybe',
  services: [NODE_UNDER_TEST],
  settings: unhurried,
  run: (context) =>
    expectMaybeWhenReplaced(context, (node, key, timeoutMs) =>
      node.try('PUT', pathOf(key), { value: 1 }, { timeoutMs }),
    ),
};
