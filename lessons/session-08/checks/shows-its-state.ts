import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'shows-its-state',
  property: 'A new node says that it follows no leader yet',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const { state, leader } = await (await RaftPeer.meet(context)).status();
    context.expectEqual({ state, leader }, { state: 'follower', leader: null }, "a new node's status");
    const { body } = await context.node(NODE_UNDER_TEST).call('GET', '/health');
    context.expectEqual([body?.role, body?.leader], ['follower', null], 'the role and the leader in /health');
  },
});
