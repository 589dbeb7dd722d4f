import type { Check, CheckContext, Hints } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** How many terms to skip, so that the nodes can't get there through elections of their own. */
const AHEAD = 10_000;

const NEXT_ELECTION: Hints = [
  "The leader has stepped down, so there has to be a new election. Has it stopped its heartbeats, and does every node's election timer run?",
  'A node that has stepped down is a follower like any other: it votes, and it can run for election again.',
];

export const check: Check = {
  id: 'later-term-ends-a-leader',
  property: 'A leader that hears of a later term steps down, at the latest when it hears from its leader',
  hints: [
    "Terms are the cluster's clock. What does a message from the future tell a leader?",
    'observeTerm is called with the term of every request and response. If that term is later, the node enters it and becomes a follower.',
    '`onTerm` is called on a leader, too. A later term changes `state.role` and `state.leader`, and ends the heartbeats.',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const { node, term } = await cluster.leader();
    const [candidate] = without(node) as [string];
    const later = term + AHEAD;
    // The candidate's log is empty, so it gets no vote. But its term still counts.
    const data = { lastLogIndex: 0, lastLogTerm: 0 };
    const envelope = { term: later, from: candidate, to: node };
    let response = await cluster.send({ type: 'RequestVote', ...envelope, data });
    context.expectEqual(
      response.data.granted,
      false,
      `"granted" in ${node}'s response to a candidate with an empty log`,
    );
    // A leader may ignore a candidate, but not another leader.
    if (response.term < later) {
      const heartbeat = { leader: candidate, commitIndex: 0, lastLogIndex: 0 };
      response = await cluster.send({ type: 'Heartbeat', ...envelope, data: heartbeat });
    }
    context.expect(response.term >= later, {
      expected: `${node} responds in term ${later}, which it has just heard of`,
      seen: `it responds in term ${response.term}`,
    });
    const health = await cluster.health(node);
    context.expect(
      health !== undefined &&
        health.term >= later &&
        ((health.role !== 'leader' && health.leader !== node) || health.term > later),
      {
        expected: `${node}, which led in term ${term}, is now a follower in term ${later}`,
        seen: health
          ? `${health.role} in term ${health.term}, with the leader ${health.leader}`
          : 'it is silent',
        about: { nodes: [node], fields: { term: later } },
      },
    );
    const next = await cluster.leader({ after: term, hints: NEXT_ELECTION });
    context.fact(
      `when it heard of term ${later}, ${node} stepped down; ${next.node} now leads in term ${next.term}`,
    );
  },
};
