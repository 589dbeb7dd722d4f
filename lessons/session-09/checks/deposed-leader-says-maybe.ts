import type { Check } from '../../../src/verify/authoring.ts';
import { expectMaybeWhenReplaced, unhurried } from '../../consensus/replaced-entry.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

export const check: Check = {
  id: 'deposed-leader-says-maybe',
  property:
    'A leader that was replaced tells its waiting clients "maybe" (504), even if another entry is committed at that index',
  hints: [
    "Suppose that a client's command was entry 7. Then another leader took over and entry 7 was committed. Is it the same entry?",
    'Only index and term together identify an entry. Entry 7 from term 8 says nothing to a client that waits for entry 7 from term 3.',
  ],
  chapter: 'consensus/14-log-replication.md#what-may-go-wrong',
  services: [NODE_UNDER_TEST],
  settings: unhurried,
  run: (context) =>
    expectMaybeWhenReplaced(context, (node, key, timeoutMs) =>
      node.try('POST', '/command', { key, value: 1 }, { timeoutMs }),
    ),
};
