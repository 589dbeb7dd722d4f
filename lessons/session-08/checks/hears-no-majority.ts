import { type Check, type CheckContext, lookAt } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'hears-no-majority',
  property: 'A leader that gets no responses from a majority for an election timeout steps down',
  hints: [
    "All nodes get the leader's heartbeats, but none of their responses arrives. Which node could find out that this leader is useless?",
    'A leader has an election timeout, too. It becomes a follower, in the same term, unless a majority has responded since the last one.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#check-quorum',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    const others = without(old.node);
    // The cut is one-way: the others' responses don't reach the leader.
    await Promise.all(others.map((node) => context.faults.cut(node, old.node)));
    const began = performance.now();
    let seen = '';
    await context.eventually(
      `${old.node}, which gets no responses, no longer leads in term ${old.term}`,
      async () => {
        const health = await cluster.health(old.node);
        seen = health ? `${health.role} in term ${health.term}` : 'silent';
        return health !== undefined && (health.role !== 'leader' || health.term > old.term);
      },
      {
        withinMs: 8 * ELECTION_MAX_MS,
        seen: () => `it is ${seen}`,
        about: { nodes: [old.node] },
        shownBy: () => [lookAt(old.node, `is still ${seen}`)],
      },
    );
    const ms = Math.round(performance.now() - began);
    await context.faults.heal();
    const next = await cluster.leader();
    await cluster.expectOneLeaderATerm();
    context.fact(
      `${old.node} stepped down after ${ms} ms; after the network healed, ${next.node} led in term ${next.term}`,
    );
  },
};
