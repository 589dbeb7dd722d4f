import { type Check, type CheckContext, withHints } from '../../../src/verify/authoring.ts';
import { MATCH_INDEX } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { position } from '../../shared/position.ts';

export const check: Check = {
  id: 'conflicts-are-cut',
  property:
    "A follower replaces entries from the first one that differs from the leader's, and says yes only when that's on disk",
  hints: [
    "This node wrote entries that the new leader doesn't have. Where exactly do the two logs part, and what's on its disk when it says yes?",
    'Go through the entries and keep those with the same index and term. At the first one that differs, call cutFrom and append the rest. Then set effects.persist.',
  ],
  chapter: 'consensus/14-log-replication.md#repairing-a-log',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term, end } = peer;
    const [one, two, three, four] = peer.entries(end.index, [term, term, term, term], context.unique('e'));
    await peer.expectAccepted('four entries that follow its log', end, [one, two, three, four]);

    // The leader of the next term has the first two entries, and then the third one's command again, because
    // the client repeated it.
    const next = { term: term + 1, from: 'node3' };
    const other = { ...three, term: next.term };
    const entries = `entries ${two.index}, which it already has, and ${other.index}, which differs from its own`;
    const { matchIndex } = await peer.expectAccepted(entries, position(one), [two, other], next);
    const field = `"matchIndex" in node1's response to ${entries},`;
    await withHints(MATCH_INDEX, () => context.expectEqual(matchIndex, other.index, field));
    // Kills node1 a moment after its response: whatever isn't on disk by now is gone.
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    await peer.expectLog(
      [one, two, other],
      `after it accepted a different entry ${other.index} and was killed`,
    );
    const removed = `a heartbeat that follows entry ${four.index}, which was removed`;
    await peer.expectRefused(removed, position(four), [], next);

    // The next leader never got that entry. At that index, it has an entry from an earlier term, which still
    // counts.
    const last = { term: next.term + 1 };
    const earlier = `entry ${three.index} from term ${term}, which the leader of term ${last.term} has at that index`;
    await peer.expectAccepted(earlier, position(two), [three], last);
    await peer.expectLog([one, two, three], `after ${earlier}, replaced one from term ${next.term}`);
    context.fact(`entries ${other.index} and ${other.index + 1} were replaced by the leader's, on disk`);
  },
};
