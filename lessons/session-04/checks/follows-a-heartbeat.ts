import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = step({
  id: 'follows-a-heartbeat',
  promise: 'A node follows the sender of a heartbeat',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const peer = await StorePeer.meet(context);
    const { success } = await peer.heartbeat(peer.term);
    context.expectEqual(success, true, `"ok" in node1's response to a heartbeat`);
    await expectFields(context, SUBJECT, 'GET /health', {
      role: 'follower',
      term: peer.term,
      leader: 'node2',
    });
  },
});
