import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';

const LATER = 40;

const SAVES_TERM: Hints = [
  'The node entered a term without voting in it, and was killed. Which term is on its disk?',
  'Set effects.persist whenever currentTerm changes, whatever message brought the new term.',
];

export const check: Check = {
  id: 'earlier-terms-are-refused',
  property: 'A node refuses messages from an earlier term and responds with its own term, even after a crash',
  hints: [
    'A message from an earlier term arrives, maybe right after a restart. How does the node know that the term is over?',
    'Refuse a message from an earlier term, and put currentTerm into the response. currentTerm must be on disk before any response in that term leaves.',
  ],
  chapter: 'consensus/12-raft-algorithm.md#terms',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const present = peer.term + LATER;
    // Two later terms in a row. The second one changes nothing except the term, which still has to be on
    // disk.
    await peer.append(peer.end, [], { term: present - 2, from: 'node3' });
    const heartbeat = { term: present, from: 'node3' };
    const { term } = await peer.expectAccepted(`a heartbeat from term ${present}`, peer.end, [], heartbeat);
    context.expectEqual(term, present, `"term" in node1's response to a heartbeat from term ${present}`);
    await expectRefusals(context, peer, present, `when it is in term ${present}`);
    const { leader } = await peer.status();
    const what = 'the leader according to node1, after a heartbeat from node2 in an earlier term,';
    context.expectEqual(leader, 'node3', what);
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    const killed = `when it was in term ${present} and was then killed`;
    await withHints(SAVES_TERM, () => expectRefusals(context, peer, present, killed));
    context.fact(
      `node1 heard of term ${present} from node3, and then refused everything from term ${present - 1}`,
    );
  },
};

/** node1 must refuse a candidate and a leader from the previous term, and tell them the current one. */
async function expectRefusals(
  context: CheckContext,
  peer: RaftPeer,
  present: number,
  when: string,
): Promise<void> {
  const past = present - 1;
  const log = { index: peer.end.index + 9, term: past };
  const vote = await peer.expectVote(false, past, 'node2', when, log);
  const what = `a heartbeat from term ${past}, ${when}`;
  const { term: heartbeat } = await peer.expectRefused(what, peer.end, [], { term: past });
  for (const term of [vote, heartbeat]) {
    context.expectEqual(term, present, `"term" in node1's response to a message from term ${past}, ${when},`);
  }
}
