import type { Check } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';
import { expectWrittenAnywhere } from '../../shared/written-anywhere.ts';

export const check: Check = {
  id: 'written-anywhere',
  property: 'You can write to any node and immediately read from any other, even after the leader was killed',
  hints: [
    'A client sends its requests to any node. Which node can write, which can read, and what do the others do?',
    'The other nodes forward all requests to the leader, even reads. A write is done once a majority has it in its log, so that the next leader has it, too.',
  ],
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  live: 'real nodes forward to each other',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what the checks before it try on a single node.',
  run: (context) =>
    expectWrittenAnywhere(context, new Cluster(context, NODES), new KeyValues(context), (leader) =>
      context.faults.kill(leader),
    ),
};
