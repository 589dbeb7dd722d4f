import { type Hints, withHints } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { StorePeer } from '../../store/peer.ts';

const COUNTS_AS_A_HEARTBEAT: Hints = [
  'node1 has had no Heartbeat, only a Replicate. What does that message tell it about the sender?',
  'Whatever `onHeartbeat` does with the role, the leader, and the election timer, `onReplicate` has to do, too.',
];

export const check = stageCheck({
  id: 'takes-entries',
  property: "A follower adds the leader's entries to its log",
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    const entries = peer.entries(peer.end.index, Array<number>(256).fill(peer.term), 'color');
    await peer.expectAccepted('an entry that follows its log', peer.end, entries.slice(0, 1));
    await peer.expectLog(entries.slice(0, 1), 'once it has accepted one');
    await peer.expectAccepted('255 more entries', entries[0]!, entries.slice(1));
    await peer.expectLog(entries, 'once it has accepted them all');
    await withHints(COUNTS_AS_A_HEARTBEAT, () =>
      expectFields(context, NODE_UNDER_TEST, 'GET /health', { leader: 'node2' }),
    );
  },
});
