import { RaftPeer } from '../../consensus/peer.ts';
import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'shows-its-state',
  promise: 'A new node says that it follows no leader yet',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const { state, leader } = await (await RaftPeer.meet(context)).status();
    context.expectEqual({ state, leader }, { state: 'follower', leader: null }, "a new node's status");
    const { body } = await context.node(SUBJECT).call('GET', '/health');
    context.expectEqual([body?.role, body?.leader], ['follower', null], 'the role and the leader in /health');
  },
});
