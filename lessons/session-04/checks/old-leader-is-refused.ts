import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { StorePeer } from '../../store/peer.ts';

export const check: Check = {
  id: 'old-leader-is-refused',
  property: 'A node refuses messages from the leader of an earlier term, and responds with its own term',
  hints: [
    'A leader wakes up after a long pause and goes on as if nothing had happened. How can the others stop it?',
    "takeOver gets the sender's term and this node's term. Which of them is over?",
    "In both `onHeartbeat` and `onReplicate`, compare the sender's term with `state.term` before you change anything.",
  ],
  chapter: 'data-store/06-replication.md#who-next',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const { end, term: old } = peer;
    const present = old + 2;
    const mark = context.unique('e');
    const entries = peer.entries(end.index, [present, present], mark);
    const leader = { term: present, from: 'node3' };
    await peer.expectAccepted(`entries from node3, which leads in term ${present}`, end, entries, leader);
    const late = peer.entries(end.index, [old, old, old], `${mark}-late`);
    const replicate = await peer.expectRefused(`entries from term ${old}`, end, late, { term: old });
    const heartbeat = await peer.heartbeat(old);
    context.expectEqual(heartbeat.success, false, `"ok" in node1's response to a heartbeat from term ${old}`);
    for (const { term } of [replicate, heartbeat]) {
      context.expectEqual(term, present, `"term" in node1's response to a message from term ${old}`);
    }
    await peer.expectLog(entries, 'after that');
    context.fact(`in term ${present}, node1 refused what node2 sent as the leader of term ${old}`);
  },
};
