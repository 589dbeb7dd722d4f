import { type Check, type CheckContext, withHints } from '../../../src/verify/authoring.ts';
import { TRIES_AGAIN } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { brief } from '../../shared/brief.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';

export const check: Check = {
  id: 'asks-for-votes',
  property:
    'A node that hears from no leader enters a new term, votes for itself, and asks all others for their votes',
  hints: [
    'The node has waited long enough. In which term does it run for leader, and what does it tell the others?',
    "onElectionTimeout: become a candidate in the next term, vote for yourself, set effects.persist, and send each peer a RequestVote with your log's lastIndex and lastTerm.",
    'Keep `peers` in your node, and send each of them a RequestVote. `lastIndex` and `lastTerm` say where `node.log` ends.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#an-election',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    const before = await voters.status();
    const { message: first } = await voters.candidacy(before.currentTerm);
    const { term } = first;
    await context.eventually(
      `${NODE_UNDER_TEST} asks ${voters.names.join(' and ')} for their votes in term ${term}`,
      () =>
        voters.names.every((name) =>
          voters.votes.some(({ message }) => message.term === term && message.to === name),
        ),
      { about: { nodes: [NODE_UNDER_TEST], fields: { term } } },
    );
    // The log hasn't changed since, so a RequestVote that claims a longer one is wrong.
    const { from, data } = first;
    context.expectEqual(
      { from, lastLogIndex: data?.lastLogIndex, lastLogTerm: data?.lastLogTerm },
      { from: NODE_UNDER_TEST, lastLogIndex: before.lastLogIndex, lastLogTerm: before.lastLogTerm },
      `what ${NODE_UNDER_TEST} says about itself and its log in its RequestVote`,
      { about: { nodes: [NODE_UNDER_TEST], fields: { type: 'RequestVote' } } },
    );
    const { state, currentTerm, votedFor } = await voters.status();
    context.expect(state === 'candidate' && currentTerm >= term && votedFor === NODE_UNDER_TEST, {
      expected: `${NODE_UNDER_TEST} is a candidate in term ${term} or later and has voted for itself`,
      seen: brief({ state, currentTerm, votedFor }),
    });
    // A candidate's vote for itself must be on disk before it asks for other votes, so kill it the moment it
    // asks.
    const lastTerm = Math.max(...voters.votes.map(({ message }) => message.term));
    let killing: Promise<void> | undefined;
    voters.onVote = ({ message }) => {
      if (message.term > lastTerm) killing ??= context.faults.kill(NODE_UNDER_TEST);
      return undefined;
    };
    await withHints(TRIES_AGAIN, () => voters.candidacy(lastTerm));
    await killing;
    await context.faults.restart(NODE_UNDER_TEST, { settings: noElections });
    const candidateTerm = Math.max(...voters.votes.map(({ message }) => message.term));
    const peer = await RaftPeer.meet(context);
    const second = await peer.askForVote(candidateTerm, { index: 99, term: candidateTerm });
    context.expect(!second.granted && second.term >= candidateTerm, {
      expected: `${NODE_UNDER_TEST}, which asked for votes in term ${candidateTerm} and was then killed, votes for no other node in that term`,
      seen: `voteGranted ${second.granted}, in term ${second.term}`,
      shownBy: [second.step],
      about: { nodes: [NODE_UNDER_TEST], fields: { type: 'RequestVote', term: candidateTerm } },
      hints: [
        'The node voted for itself and was killed. How does it know that after the restart?',
        'The new term and the vote must be on disk before the node asks for other votes.',
        'Set `effects.persist` in the step that starts the election. The shell saves before it sends.',
      ],
    });
    context.fact(
      `it ran in term ${term}, and after it was killed, it remembered its vote for itself in term ${candidateTerm}`,
    );
  },
};
