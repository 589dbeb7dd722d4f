import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = stageCheck({
  id: 'tells-its-lag',
  property: 'A node says how far behind it is',
  hints: [
    "Each heartbeat says where the leader's log ends. Does the node record that, and when it arrived?",
    'Record both whenever you accept a message from the leader.',
  ],
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    const [first, second] = peer.entries(0, [peer.term, peer.term], 'color');
    await peer.expectAccepted('two entries', peer.end, [first!, second!], { leaderCommit: 1 });
    await peer.heartbeat(peer.term, { commitIndex: 1, lastLogIndex: 5 });
    await expectEventually(context, NODE_UNDER_TEST, first!.key!, first!.value);
    await expectFields(context, NODE_UNDER_TEST, 'GET /_lag', {
      lastLogIndex: 2,
      appliedIndex: 1,
      leaderLastLogIndex: 5,
      behind: 4,
    });
  },
});
