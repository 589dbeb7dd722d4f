import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';

const KEEPS_VOTE: Hints = [
  "This heartbeat was from the node's own term. What may happen to its vote within a term?",
  'Only a later term clears votedFor.',
];

export const check: Check = {
  id: 'follows-who-leads',
  property:
    'A node that hears from the leader of a later term enters that term without voting, and follows the leader',
  hints: [
    "A node leads in a term that this one hasn't heard of. Which term is this node in now, has it voted, and which node does it follow?",
    'becomeFollower with a later term: set currentTerm, set votedFor to null, and put both on disk. If the term stays the same, so does the vote.',
    'Any message from a later term sets `node.currentTerm` and clears `node.votedFor`. A heartbeat also sets `node.leader`.',
  ],
  chapter: 'consensus/12-raft-algorithm.md#terms',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term, end } = peer;
    await peer.expectVote(true, term, 'node3', 'the first to ask');
    await peer.append(end, [], { term, from: 'node3' });
    const taken = "when node3 already leads with node1's vote";
    await withHints(KEEPS_VOTE, () => peer.expectVote(false, term, 'node2', taken));
    const later = term + 3;
    await peer.expectAccepted(`a heartbeat from term ${later}`, end, [], { term: later, from: 'node2' });
    const { state, currentTerm, votedFor, leader } = await peer.status();
    context.expectEqual(
      { state, currentTerm, leader },
      { state: 'follower', currentTerm: later, leader: 'node2' },
      `node1's status after a heartbeat from node2 in term ${later}`,
      { about: { nodes: ['node1'], fields: { term: later } } },
    );
    context.expect(votedFor === null || votedFor === 'node2', {
      expected: `node1 still has its vote in term ${later}, because no candidate has asked for it`,
      seen: `votedFor is ${JSON.stringify(votedFor)}`,
      about: { nodes: ['node1'], fields: { term: later } },
    });
    const health = await context.node(NODE_UNDER_TEST).call('GET', '/health');
    context.expectEqual(
      [health.body?.role, health.body?.term, health.body?.leader],
      ['follower', later, 'node2'],
      'the role, term, and leader in /health at node1',
    );
    context.fact(`node1 followed node3 in term ${term} and node2 in term ${later}`);
  },
};
