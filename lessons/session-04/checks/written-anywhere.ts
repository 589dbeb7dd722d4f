import type { Check } from '../../../src/verify/authoring.ts';
import { expectWrittenAnywhere } from '../../shared/written-anywhere.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'written-anywhere',
  property: 'You can write to any node and read from any other, even after the leader was stopped',
  hints: [
    'A client asks whichever node it knows. Which node can accept a write, and how does the write get there?',
    "The provided code forwards requests to the leader. write appends to the log, sends the entry to the followers, and waits until it's safe.",
    'On the leader, `read` has to see every write that `write` has acknowledged, including a deletion.',
  ],
  chapter: 'data-store/06-replication.md#one-list',
  services: NODES,
  ...withElections,
  run: (context) =>
    expectWrittenAnywhere(context, new StoreCluster(context), new KeyValues(context), (leader) =>
      context.terminate(leader),
    ),
};
