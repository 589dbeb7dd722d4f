import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, electionMaxOf, withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'cut-off-and-back',
  property:
    'When the leader is isolated, the others elect a new one, and once the network heals, there is one leader for all',
  hints: [
    'One side of the cut has two nodes, and the other has one. Which side can have a leader, and what happens when they meet again?',
    'The higher term wins: a node that hears of it enters it and follows. After that, some node must still be able to win an election.',
  ],
  chapter: 'consensus/12-raft-algorithm.md#terms',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It shows terms that drift apart and meet again. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    await context.faults.isolate(old.node);
    const next = await cluster.successorOf(old);
    let alone = await cluster.health(old.node);
    await context.eventually(
      `the isolated ${old.node} no longer leads`,
      async () => {
        alone = await cluster.health(old.node);
        return alone !== undefined && alone.role !== 'leader';
      },
      {
        withinMs: 8 * ELECTION_MAX_MS,
        seen: () => `it says "${alone?.role}" in term ${alone?.term}`,
        about: { nodes: [old.node] },
      },
    );
    // The isolated node keeps asking for votes, and no other node hears it.
    await context.elapse(electionMaxOf(context));
    alone = await cluster.health(old.node);
    await context.faults.heal();
    const led = await cluster.leader({ after: old.term, withinMs: 12 * ELECTION_MAX_MS, hints: check.hints });
    await cluster.expectOneLeaderATerm();
    context.fact(
      `while it was isolated, ${old.node} got to term ${alone?.term} and the others to ${next.term}; then ${led.node} led all of them in term ${led.term}`,
    );
  },
};
