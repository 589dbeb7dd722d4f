import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

export const check: Check = {
  id: 'candidate-gives-way',
  property: 'A candidate that hears from the leader of its own term becomes a follower',
  hints: [
    'Two nodes ran in the same term, and one of them won. How does the other one find out?',
    "An AppendEntries from the node's own term arrives, and the provided followLeader calls becomeFollower with a term that isn't later. Does yours still turn a candidate into a follower?",
    "An AppendEntries sets `node.state` and `node.leader` even if its term isn't later than the node's own.",
  ],
  chapter: 'consensus/13-raft-leader-election.md#when-a-leader-gives-way',
  services: [NODE_UNDER_TEST],
  // Leaves enough time for a message between two elections.
  settings: { ...campaigning, ELECTION_MIN_MS: '700', ELECTION_MAX_MS: '800' },
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    const peer = await RaftPeer.meet(context);
    let { currentTerm } = await voters.status();
    for (;;) {
      const { message } = await voters.candidacy(currentTerm);
      const heartbeat = { term: message.term, from: 'node3' };
      const { success, term } = await peer.append(peer.end, [], heartbeat);
      // On a busy machine, node1 may already be a candidate in the next term.
      if (term > message.term) {
        currentTerm = message.term;
        continue;
      }
      context.expectEqual(
        success,
        true,
        `"success" in the response of ${NODE_UNDER_TEST} to a heartbeat from its own term ${message.term},`,
      );
      const status = await peer.status();
      const follows = status.state === 'follower' && status.leader === 'node3';
      context.expect(follows || status.currentTerm > message.term, {
        expected: `${NODE_UNDER_TEST}, a candidate in term ${message.term}, follows node3, which leads in that term`,
        seen: `it is ${status.state}, and says that ${status.leader ?? 'no node'} leads`,
        about: { nodes: [NODE_UNDER_TEST], fields: { from: 'node3', term: message.term } },
      });
      context.fact(
        `${NODE_UNDER_TEST} was a candidate in term ${message.term} and then followed node3 in that term`,
      );
      return;
    }
  },
};
