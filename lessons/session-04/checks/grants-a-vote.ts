import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = stageCheck({
  id: 'grants-a-vote',
  property: 'A node votes for the first candidate of each term',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    await peer.expectVote(true, peer.term, 'node2', 'the first candidate');
    await peer.expectVote(false, peer.term, 'node3', 'the second candidate');
    await peer.expectVote(true, peer.term + 1, 'node3', 'the first candidate');
  },
});
