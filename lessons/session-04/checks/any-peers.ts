import { anyPeers } from '../../shared/election-model.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = anyPeers({
  path: '/_rpc',
  meet: StorePeer.meet,
  vote: (granted) => ({ granted }),
  refusal: { ok: false, lastLogIndex: 0 },
});
