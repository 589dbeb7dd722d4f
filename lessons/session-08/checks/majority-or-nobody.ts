import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { divided, MAJORITY, NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, electionMaxOf, withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'majority-or-nobody',
  property: 'Without a majority there is no leader, and with one more node there is',
  hints: [
    'One of three nodes is left, or two of five. How many votes can they get, and how many do they need?',
    "A majority is more than half of all nodes, including dead ones: hasMajority(votes, clusterSize). Count the node's own vote once.",
    "A majority is more than half of all nodes, including dead ones. `peers` doesn't include the node itself.",
  ],
  chapter: 'consensus/11-what-is-consensus.md#majorities',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It shows that without a majority there is no leader. A wrong count is caught earlier, by counts-the-votes or hears-no-majority.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    const { needed, spare } = divided(old.node);
    // The leader and some others: one node short of a majority.
    const [other] = needed as [string];
    const left = [...needed.slice(1), ...spare];
    await Promise.all(
      [old.node, other, ...left.splice(MAJORITY - 1)].map((node) => context.faults.kill(node)),
    );
    const who = left.join(' and ');
    const healths = () => Promise.all(left.map((node) => cluster.health(node)));
    const last = Math.max(old.term, ...(await healths()).map((health) => health?.term ?? 0));
    let term = last;
    await context.holds(
      `${who} elect no leader without a majority`,
      async () => {
        for (const health of await healths()) {
          term = Math.max(term, health?.term ?? 0);
          if (health?.role !== 'leader' || health.term <= last) continue;
          return {
            expected: `${who}, ${left.length} of ${NODES.length} nodes, elect no leader in any term`,
            seen: `${health.id} leads in term ${health.term}`,
            about: { nodes: [health.id], fields: { term: health.term } },
          };
        }
        return undefined;
      },
      { forMs: 3 * electionMaxOf(context) },
    );
    await context.eventually(
      `without a majority, none of ${who} still leads`,
      async () => (await healths()).every((health) => health !== undefined && health.role !== 'leader'),
      { about: { nodes: left } },
    );
    await context.faults.restart(other);
    const among = [...left, other];
    const next = await cluster.leader({ among, withinMs: 12 * ELECTION_MAX_MS });
    await cluster.expectOneLeaderATerm();
    context.fact(`${who} got to term ${term} without a leader; when ${other} was back, ${next.node} led`);
  },
};
