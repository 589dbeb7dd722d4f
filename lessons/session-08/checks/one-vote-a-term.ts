import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { ASKS_AGAIN } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { EMPTY_LOG, position } from '../../shared/position.ts';

/** Long enough for a vote to expire by mistake, but not for an election, ms. */
const MUCH_LATER_MS = Number(noElections.ELECTION_MIN_MS) / 2;

const SAVES_VOTE: Hints = [
  'The node voted and was killed. How does it know that after the restart?',
  'Set effects.persist whenever votedFor changes, even if the term stays the same.',
];

export const check: Check = {
  id: 'one-vote-a-term',
  property: 'A node votes for only one candidate per term, and remembers its vote after a crash',
  hints: [
    'Two candidates ask for a vote in the same term, and the node may crash in between. What happens if it votes for both?',
    'The node checks whether it has already voted in this term. Its vote must be on disk before the response leaves.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#one-vote-a-term',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term } = peer;
    const [entry] = peer.entries(peer.end.index, [term], context.unique('e'));
    await peer.append(peer.end, [entry], { from: 'node3' });
    const equal = position(entry);
    const [first, second, third] = [term + 1, term + 2, term + 3];
    await peer.expectVote(true, first, 'node2', 'the first to ask, with a log equal to its own', equal);
    await peer.expectVote(false, first, 'node3', 'when it has already voted for node2', equal);
    const again = 'which asks again because the first response may have gotten lost';
    await withHints(ASKS_AGAIN, () => peer.expectVote(true, first, 'node2', again, equal));
    await peer.expectVote(false, second, 'node2', 'which has an empty log', EMPTY_LOG);
    const next = 'the first to ask in a new term with a good enough log';
    await peer.expectVote(true, second, 'node3', next, equal);
    // Kills node1 a moment after its response: whatever isn't on disk by now is gone.
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    const killed = 'when it voted for node3 and was then killed';
    await withHints(SAVES_VOTE, () => peer.expectVote(false, second, 'node2', killed, equal));
    const { votedFor } = await peer.status();
    context.expectEqual(
      votedFor,
      'node3',
      `"votedFor" in /status at node1, after it was killed in term ${second},`,
      { about: { nodes: ['node1'], fields: { term: second } } },
    );
    await peer.expectVote(true, third, 'node2', 'the first to ask in a new term', equal);
    context.virtual?.skip(MUCH_LATER_MS);
    await peer.expectVote(false, third, 'node3', 'however long ago it voted for node2', equal);
    context.fact(`three terms, three votes, and node1 remembered one of them after it was killed`);
  },
};
