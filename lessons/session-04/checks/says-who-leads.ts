import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'says-who-leads',
  property: 'Soon after the start, one node leads, and all three nodes agree on which one',
  hints: [
    'A node becomes the leader when a majority votes for it. Which vote does it already have when it asks the others?',
    'shouldGrantVote decides about votes. If no node is ever elected, yours refuses too often. What if both logs are empty?',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const { node, term } = await new StoreCluster(context).leader({ withinMs: 6 * ELECTION_MAX_MS });
    context.fact(`${node} leads in term ${term}, and all three say so`);
  },
};
