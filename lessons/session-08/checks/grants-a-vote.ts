import { withHints } from '../../../src/verify/authoring.ts';
import { ASKS_AGAIN } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'grants-a-vote',
  property: 'A node votes for the first candidate that asks in a term',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await RaftPeer.meet(context);
    const term = await peer.expectVote(true, peer.term, 'node2', 'the first to ask');
    context.expectEqual(term, peer.term, '"term" in the response');
    await peer.expectVote(false, term, 'node3', 'when it has already voted for node2');
    await withHints(ASKS_AGAIN, () => peer.expectVote(true, term, 'node2', 'which asks again'));
    const { currentTerm, votedFor } = await peer.status();
    context.expectEqual({ currentTerm, votedFor }, { currentTerm: term, votedFor: 'node2' }, 'its status');
  },
});
