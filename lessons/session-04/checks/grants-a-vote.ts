import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = stageCheck({
  id: 'grants-a-vote',
  property: 'A node votes for the first candidate of each term',
  hints: [
    "Is the request from the node's current term? If so, who has the vote of that term?",
    '`state.votedFor` is null until the node votes. A later term begins without a vote, so pass null to `enterTerm`.',
  ],
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    await peer.expectVote(true, peer.term, 'node2', 'the first candidate');
    await peer.expectVote(false, peer.term, 'node3', 'the second candidate');
    await peer.expectVote(true, peer.term, 'node2', 'which asks again');
    await peer.expectVote(true, peer.term + 1, 'node3', 'the first candidate');
    await peer.expectVote(false, peer.term, 'node3', `when it is already in term ${peer.term + 1}`);
  },
});
