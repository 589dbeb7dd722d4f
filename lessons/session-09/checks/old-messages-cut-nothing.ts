import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { MATCH_INDEX } from '../../consensus/hints.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { type Position, position } from '../../shared/position.ts';

const ENTRIES = 5;

export const check: Check = {
  id: 'old-messages-cut-nothing',
  property: 'A message that arrives late or twice removes nothing that the follower accepted since',
  hints: [
    'The leader sent two messages, and the older one arrives last. What has the follower confirmed by then?',
    "Remove entries only from the first one whose term differs from the one you were sent. If your log simply continues after the message's last entry, that's no reason to remove anything.",
  ],
  chapter: 'consensus/14-log-replication.md#old-messages',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const { term, end } = peer;
    const terms = Array.from({ length: ENTRIES }, () => term);
    const entries = peer.entries(end.index, terms, context.unique('e'));
    const expectTaken = async (prev: Position, count: number, what: string) => {
      const sent = entries.slice(prev.index - end.index, prev.index - end.index + count);
      const { matchIndex } = await peer.expectAccepted(what, prev, sent);
      const reach = prev.index + count;
      context.expect(matchIndex >= reach && matchIndex <= end.index + ENTRIES, {
        expected: `"matchIndex" in node1's response to ${what} is ${reach}, because its log matches the leader's up to there`,
        seen: `${matchIndex}`,
        hints: MATCH_INDEX,
      });
      await peer.expectLog(entries, `after it got ${what}`);
    };
    await expectTaken(end, ENTRIES, `${ENTRIES} entries`);
    await expectTaken(end, 2, 'a late copy of the first two entries');
    await expectTaken(end, 0, 'a late heartbeat from before those entries');
    await expectTaken(position(entries[1]!), 1, 'the third of them again');
    await expectTaken(position(entries[ENTRIES - 1]!), 0, 'a heartbeat that follows all of them');

    const next = { term: term + 1 };
    const last = entries[ENTRIES - 1]!;
    const newer = peer.entries(last.index, [next.term], context.unique('newer'));
    await peer.expectAccepted('an entry from the next term', position(last), newer, next);
    const lateCopy = `a late message that ends with entry ${last.index}, the last one of its term`;
    await peer.expectAccepted(lateCopy, end, entries, next);
    await peer.expectLog([...entries, ...newer], `after it got ${lateCopy}`);
    context.fact(`${ENTRIES + 1} entries stayed when five older messages arrived`);
  },
};
