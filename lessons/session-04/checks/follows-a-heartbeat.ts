import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = stageCheck({
  id: 'follows-a-heartbeat',
  property: 'A node follows the sender of a heartbeat',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    const { success } = await peer.heartbeat(peer.term);
    context.expectEqual(success, true, `"ok" in node1's response to a heartbeat`);
    await expectFields(context, NODE_UNDER_TEST, 'GET /health', {
      role: 'follower',
      term: peer.term,
      leader: 'node2',
    });
  },
});
