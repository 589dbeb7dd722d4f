import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'says-who-leads',
  property: 'Soon after the start, one node leads, and all nodes agree on which one',
  hints: [
    'At the start there is no leader. What has to happen before all nodes name the same one?',
    'A node asks for votes, the others grant them, the candidate counts them, and the new leader sends heartbeats to all others. Which step is missing in the timeline?',
  ],
  chapter: 'consensus/13-raft-leader-election.md#an-election',
  live: 'real nodes elect a leader',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what the checks before it try on a single node.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node, term } = await cluster.leader({ withinMs: 6 * ELECTION_MAX_MS });
    for (const name of NODES) await cluster.status(name);
    await cluster.expectOneLeaderATerm();
    context.fact(`${node} leads in term ${term}, and all say so`);
  },
};
