import { type CheckContext, type Hints, withHints } from '../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, type Peer } from './peer.ts';
import { EMPTY_LOG, type Position } from './position.ts';

const ENTERS_THE_TERM: Hints = [
  'The candidate is in a later term. Which term is node1 in afterward, even if it refuses the vote?',
  'Enter the later term first, and decide about the vote after that.',
];

/**
 * Expects node1 to vote only for a candidate whose log is at least as up to date as its own. (Raft paper,
 * section 5.4.1)
 */
export async function expectVotesForNewerLogs<Entry extends Position>(
  context: CheckContext,
  peer: Peer<Entry>,
): Promise<void> {
  const { term, end } = peer;
  // node1's log gets three entries: two from one term, and one from the next.
  const entries = peer.entries(end.index, [term, term, term + 1], context.unique('e'));
  await peer.expectAccepted('three entries that follow its own', end, entries, { term: term + 1 });
  const last = { index: end.index + 3, term: term + 1 };
  const candidates: [log: Position, granted: boolean, why: string][] = [
    [{ index: last.index + 2_000_000, term }, false, 'is longer, but its last entry is from an earlier term'],
    [{ index: last.index - 1, term: last.term }, false, 'ends in the same term, but is shorter'],
    [EMPTY_LOG, false, 'is empty'],
    [last, true, 'is equal to its own'],
    [{ index: last.index + 1, term: last.term }, true, 'ends in the same term and is longer'],
    [{ index: 1, term: last.term + 1 }, true, 'is shorter, but its last entry is from a later term'],
  ];
  let candidateTerm = last.term;
  for (const [log, granted, why] of candidates) {
    candidateTerm += 2;
    const vote = await peer.requestVoteWithRetry(candidateTerm, log);
    if (vote.granted !== granted) await expectStored(context, last);
    context.expect(vote.granted === granted, {
      about: { fields: { type: 'RequestVote', term: candidateTerm } },
      expected: `${NODE_UNDER_TEST}, whose log ends with entry ${last.index} from term ${last.term}, ${granted ? 'votes' : "doesn't vote"} for a candidate whose log ${why}`,
      seen: `it ${vote.granted ? 'did' : "didn't"}, and that log ends with entry ${log.index} from term ${log.term}`,
      impact: `${NODE_UNDER_TEST} ${granted ? 'refuses its vote to' : 'votes for'} a candidate whose log ${why}`,
      shownBy: [vote.step],
    });
    await withHints(ENTERS_THE_TERM, () =>
      context.expectEqual(
        vote.term,
        candidateTerm,
        `the term of the response to a candidate in term ${candidateTerm}`,
        { shownBy: [vote.step] },
      ),
    );
  }
  context.fact(`${candidates.length} candidates: three had to be refused, and three had to get the vote`);
}

/** If node1 never stored its entries, its comparison isn't to blame for a wrong vote. */
async function expectStored(context: CheckContext, last: Position): Promise<void> {
  const { lastLogIndex = last.index } =
    (await context.node(NODE_UNDER_TEST).call('GET', '/health')).body ?? {};
  context.expect(lastLogIndex === last.index, {
    expected: `${NODE_UNDER_TEST} has added the three entries that it accepted to its log`,
    seen: `its lastLogIndex is ${lastLogIndex}`,
    hints: [
      'Before a node can compare logs, it needs one. What does it do with the entries in a message?',
      'A follower adds the entries that it accepts to its log.',
    ],
  });
}
