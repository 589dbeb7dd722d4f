import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { position } from '../../shared/position.ts';
import { StorePeer } from '../../store/peer.ts';

const LATE_MESSAGE: Hints = [
  'This message is old, and node1 already has its entries. Does it say anything about the ones after them?',
  'log.merge removes entries only from the first one whose term differs.',
];

const ON_DISK: Hints = [
  'node1 was killed right after it had accepted these entries. What was on its disk when it said "ok"?',
  'log.merge changes the log only in memory. Wait for log.sync before you say yes.',
];

export const check: Check = {
  id: 'what-fits-is-taken',
  property: "A follower accepts only entries that fit its log, and says yes only when they're on disk",
  hints: [
    'Two logs agree up to an entry if they have the same term there. What if this node has no entry there, or one from another term?',
    'takeOver: log.termAt(prevIndex) must be prevTerm. Then call log.merge, await log.sync, and return true. merge keeps entries that are the same.',
    '`log.merge` doesn\'t check whether the entries fit. Before you call it, look up "prevIndex" in the log, even if the message has no entries.',
  ],
  chapter: 'data-store/06-replication.md#catching-up',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const { term, end } = peer;
    const mark = context.unique('e');
    const [one, two, three] = peer.entries(end.index, [term, term, term], mark);
    await peer.expectRefused(`entry ${two.index} while the one before it is missing`, position(one), [two]);
    await peer.expectLog([], 'after an entry that would leave a gap');
    await peer.expectAccepted('three entries that follow its log', end, [one, two, three]);
    await peer.expectLog([one, two, three], 'after three entries that fit');
    await peer.expectAccepted('an old message that arrives again', end, [one]);
    const noReason = 'after an old message arrived again, which is no reason to remove anything';
    await withHints(LATE_MESSAGE, () => peer.expectLog([one, two, three], noReason));

    // The leader of the next term has different entries after the second one.
    const next = { term: term + 1 };
    const unlike = { index: two.index, ...next };
    await peer.expectRefused(`a message that follows entry ${two.index} from another term`, unlike, [], next);
    const [other, last] = peer.entries(two.index, [next.term, next.term], `${mark}-other`);
    const replacing = `entries ${two.index}, which it has, and ${other.index}, which differs from its own`;
    await peer.expectAccepted(replacing, position(one), [two, other, last], next);
    // Kills the node before anything else can write the entries to disk.
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    await withHints(ON_DISK, () =>
      peer.expectLog([one, two, other, last], 'after it accepted them and was killed'),
    );
    const lateCopy = `a late message that ends with entry ${two.index}, the last one of its term`;
    await peer.expectAccepted(lateCopy, position(one), [two], next);
    await withHints(LATE_MESSAGE, () => peer.expectLog([one, two, other, last], noReason));
    context.fact(
      'it refused a gap and a mismatch, ignored an old copy, and replaced conflicting entries, all of it on disk',
    );
  },
};
