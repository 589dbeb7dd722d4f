import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { StorePeer } from '../../store/peer.ts';

export const check: Check = {
  id: 'one-vote-a-term',
  property:
    'A node votes for only one candidate per term, even after a restart, and never in an earlier term',
  hints: [
    'Two candidates run in the same term. What happens if a node votes for both, or forgets its vote in a crash?',
    "shouldGrantVote: a candidate from an earlier term gets no vote, and votedFor says who got this term's. The same candidate may ask twice, because the first response can get lost.",
    'The plumbing waits for the disk only when the term is new. A node can enter a term first, and vote in it later.',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const { term } = peer;
    await peer.expectVote(true, term, 'node2', 'whose log is equal to its own');
    await peer.expectVote(false, term, 'node3', 'when it has already voted for node2');
    await peer.expectVote(
      true,
      term,
      'node2',
      'which asks again because the first response may have gotten lost',
    );
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    await peer.expectVote(false, term, 'node3', 'when it voted for node2 and was then killed');
    const responseTerm = await peer.expectVote(
      false,
      term - 1,
      'node2',
      `when it is already in term ${term}`,
    );
    context.expectEqual(
      responseTerm,
      term,
      "the term in node1's response to a candidate from an earlier one",
    );
    await peer.expectVote(true, term + 1, 'node3', 'because a new term comes with a new vote');
    await expectLateVoteOnDisk(context, peer, term + 2);
    context.fact(`in term ${term} node1 voted only for node2, even after it was killed`);
  },
};

/** node1 enters a term first, and votes in it later, so writing the term to disk doesn't save the vote. */
async function expectLateVoteOnDisk(context: CheckContext, peer: StorePeer, term: number): Promise<void> {
  const [entry] = peer.entries(peer.end.index, [term], context.unique('e'));
  await peer.expectAccepted('an entry that follows its log', peer.end, [entry], { term });
  await peer.expectVote(false, term + 1, 'node3', 'whose log is behind its own');
  await peer.expectVote(true, term + 1, 'node2', 'whose log is equal to its own', entry);
  await context.faults.kill(NODE_UNDER_TEST);
  await context.faults.restart(NODE_UNDER_TEST);
  await peer.expectVote(false, term + 1, 'node3', 'when it voted for node2 and was then killed', entry);
}
