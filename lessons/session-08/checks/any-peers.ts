import { RaftPeer } from '../../consensus/peer.ts';
import { anyPeers } from '../../shared/election-model.ts';

export const check = anyPeers({
  path: '/raft',
  meet: RaftPeer.meet,
  vote: (voteGranted) => ({ voteGranted }),
  refusal: { success: false, matchIndex: 0, conflictIndex: 1 },
});
