import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { type Position, position } from '../../shared/position.ts';

export const check: Check = {
  id: 'only-what-fits',
  property:
    "A follower accepts a message only if its log has the entry before it, from the same term, even if it's just a heartbeat",
  hints: [
    'Two logs agree up to an entry if they have the same term there. What if this node has no entry there, or one from another term?',
    'onAppendEntries: termAt(log, prevLogIndex) must equal prevLogTerm, even without entries. Index 0, before the log, always fits.',
    '`termAt` returns the term of the entry at an index: 0 for index 0, and undefined if there is no such entry.',
  ],
  chapter: 'consensus/14-log-replication.md#the-consistency-check',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term, end } = peer;
    const [one, two, three] = peer.entries(end.index, [term, term, term], context.unique('e'));
    await peer.expectRefused(`entry ${two.index} while the one before it is missing`, position(one), [two]);
    const gap = { index: end.index + 5, term };
    await peer.expectRefused(`a heartbeat that follows entry ${gap.index}, which it doesn't have`, gap, []);
    const { leader } = await peer.status();
    context.expect(leader === 'node2', {
      expected: "node1 follows node2, even though node2's messages don't fit its log",
      seen: `it says that ${leader ?? 'no node'} leads`,
      hints: [
        "A message doesn't fit the log. Is its sender any less the leader of this term?",
        'Follow the sender and restart the election timer before you compare the logs.',
      ],
    });
    await peer.expectLog([], 'after entries that would leave a gap');
    await peer.expectAccepted('two entries that follow its log', end, [one, two]);
    await peer.expectLog([one, two], 'after two entries that fit');

    const next = { term: term + 1 };
    const later = { index: two.index, term: next.term };
    const earlier = { index: two.index, term: term - 1 };
    const after = (prev: Position) =>
      `that follows an entry ${prev.index} from term ${prev.term}, when its own is from term ${term}`;
    await peer.expectRefused(`a heartbeat ${after(later)}`, later, [], next);
    await peer.expectRefused(`an entry ${after(later)}`, later, [{ ...three, ...next }], next);
    await peer.expectRefused(`a heartbeat ${after(earlier)}`, earlier, [], next);
    const log = await peer.logAfter(end.index);
    context.expect(log.length <= 2 && log.every((entry, n) => entry.term === [one, two][n]!.term), {
      expected: "entries that don't fit aren't added to the log",
      seen: JSON.stringify(log),
    });
    context.fact(
      "it refused two gaps, two heartbeats, and an entry that didn't match its log, and accepted what did",
    );
  },
};
