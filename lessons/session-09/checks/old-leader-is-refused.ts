import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { position } from '../../shared/position.ts';

export const check: Check = {
  id: 'old-leader-is-refused',
  property:
    'A message from the leader of an earlier term changes nothing, and gets the current term in response',
  hints: [
    'A leader wakes up after a long pause and goes on as if nothing had happened. How can the others stop it?',
    'onAppendEntries looks at the term first. If it is earlier than currentTerm, nothing else in the message counts.',
    "Look at the term of an AppendEntries first. If it's earlier than `node.currentTerm`, nothing else in the message counts.",
  ],
  chapter: 'consensus/14-log-replication.md#old-messages',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { end, term: old } = peer;
    const present = old + 2;
    const mark = context.unique('e');
    const entries = peer.entries(end.index, [present, present], mark);
    const leader = { term: present, from: 'node3' };
    await peer.expectAccepted(`entries from node3, which leads in term ${present}`, end, entries, leader);
    const { commitIndex } = await peer.status();
    const conflicting = peer.entries(end.index, [old, old, old], `${mark}-late`);
    const fitting = peer.entries(end.index + 2, [present], `${mark}-fitting`);
    for (const [prev, late] of [
      [end, conflicting],
      [position(entries[1]), fitting],
    ] as const) {
      const what = `entries from the leader of term ${old}, when it is in term ${present}`;
      const { term } = await peer.expectRefused(what, prev, late, { term: old, leaderCommit: end.index + 3 });
      context.expectEqual(term, present, `"term" in node1's response to a message from term ${old}`);
    }
    await peer.expectLog(entries, 'after that');
    const status = await peer.status();
    context.expectEqual(
      [status.leader, status.commitIndex],
      ['node3', commitIndex],
      'the leader according to node1 after that, and its commitIndex',
    );
    context.fact(`in term ${present}, node1 refused what node2 sent as the leader of term ${old}`);
  },
};
