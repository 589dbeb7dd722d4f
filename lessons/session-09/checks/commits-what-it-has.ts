import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { expectCommitIndex } from '../../consensus/commit-index.ts';
import { MATCH_INDEX } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { position } from '../../shared/position.ts';

const APPLIES: Hints = [
  'These entries are committed. What does a node do with them next?',
  'After every input, add the entries after lastApplied, up to commitIndex, to effects.apply, and raise lastApplied.',
];

export const check: Check = {
  id: 'commits-what-it-has',
  property:
    "A follower commits only entries that it knows match the leader's, and its commitIndex never goes down",
  hints: [
    "The leader has committed up to entry 10. This follower knows that its log matches the leader's up to 7. What can it apply?",
    "commitIndex is the smaller of leaderCommit and the last entry of this message (prevLogIndex plus the entries), but it never goes down. The end of the follower's own log doesn't matter, because it may be wrong there.",
  ],
  chapter: 'consensus/14-log-replication.md#commit-of-a-follower',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term, end } = peer;
    const expectCommit = watchCommits(context, peer);
    const [one, two, three, four] = peer.entries(end.index, [term, term, term, term], context.unique('e'));
    await peer.append(end, [one, two, three, four]);
    await expectCommit(peer.commitIndex, 'after four entries with leaderCommit 0');

    // This message shows only that the next term's leader has the first of the four entries.
    const next = term + 1;
    const follows = `a heartbeat that follows entry ${one.index}`;
    const ahead = { term: next, leaderCommit: four.index };
    const beat = await peer.expectAccepted(follows, position(one), [], ahead);
    const field = `"matchIndex" in node1's response to ${follows}, which says nothing about later entries,`;
    await withHints(MATCH_INDEX, () =>
      context.expectEqual(beat.matchIndex, one.index, field, { shownBy: [peer.lastSent] }),
    );
    const differ = `because node1's entries after ${one.index} may differ`;
    await expectCommit(one.index, `after ${follows} with leaderCommit ${four.index}, ${differ}`);

    const [other] = peer.entries(one.index, [next], context.unique('other'));
    const { index } = other;
    await peer.append(position(one), [other], { term: next, leaderCommit: index + 10 });
    await expectCommit(index, `after entry ${index} with leaderCommit ${index + 10}`);
    await peer.append(position(other), [], { term: next, leaderCommit: end.index });
    await expectCommit(index, `after a heartbeat with an older leaderCommit, ${end.index}`);
    await peer.append(position(one), [], { term: next, leaderCommit: index + 10 });
    await expectCommit(index, `after ${follows} with leaderCommit ${index + 10} (it was ${index})`);

    const gap = { index: index + 3, term: next };
    const tooFar = { term: next, leaderCommit: gap.index };
    await peer.expectRefused('a heartbeat that would leave a gap', gap, [], tooFar);
    await expectCommit(index, `after a heartbeat that it refused, with leaderCommit ${gap.index}`);

    const [more] = peer.entries(index, [next], context.unique('more'));
    await peer.append(position(other), [more], { term: next, leaderCommit: index });
    const differs = { index: more.index, term: next + 1 };
    const unlike = `a heartbeat that follows an entry ${more.index} from term ${next + 1}, when its own is from term ${next}`;
    await peer.expectRefused(unlike, differs, [], { term: next + 1, leaderCommit: more.index });
    await expectCommit(index, `after ${unlike}, with leaderCommit ${more.index}`);
    context.fact(`committed up to ${index}; six times, that was less than the leader had said`);
  },
};

/** Returns a function that expects node1 to have committed everything up to an index, and to apply it soon. */
function watchCommits(context: CheckContext, peer: RaftPeer) {
  let before = peer.commitIndex;
  return async (expected: number, when: string): Promise<void> => {
    await expectCommitIndex(context, peer, { before, expected }, when);
    before = expected;
    await context.eventually(
      `node1 applies the committed entries, up to ${expected}`,
      async () => (await peer.status()).lastApplied === expected,
      { hints: APPLIES },
    );
  };
}
