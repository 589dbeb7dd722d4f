import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'says-who-leads',
  property: 'Soon after the start, one node leads, and all three nodes agree on which one',
  hints: [
    'A node leads once a majority has voted for it. How do the others find out, and what keeps them from starting another election?',
    'shouldGrantVote decides about votes. If no node is ever elected, yours refuses too often. What if both logs are empty?',
    "Send heartbeats on a timer for as long as the node leads. `onHeartbeat` has to restart the election timer, and a leader's own timer must not start an election.",
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const staysMs = 2 * Number(context.settings.ELECTION_MAX_MS);
    let seen = '';
    // A busy machine can cause an election, so the next leader gets a chance, too.
    const { node, term } = await context.eventually(
      `while nothing fails, a leader keeps its term for ${staysMs} ms`,
      async () => {
        const leader = await cluster.leader({ withinMs: 6 * ELECTION_MAX_MS, hints: check.hints });
        await context.elapse(staysMs);
        const health = await cluster.health(leader.node);
        seen = `${leader.node} led in term ${leader.term}, and then another election began`;
        return health?.term === leader.term && leader;
      },
      { withinMs: 6 * ELECTION_MAX_MS, seen: () => seen },
    );
    context.fact(`${node} leads in term ${term}, and all three say so`);
  },
};
