import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import type { LogEntry } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { type Position, position } from '../../shared/position.ts';

const ROUNDS = 2;

export const check: Check = {
  id: 'taken-is-on-disk',
  property: 'An entry that a follower accepted is still there if the follower is killed a moment later',
  hints: [
    'The leader counts this node when it commits. What if the node said yes and then forgets the entry?',
    'Set effects.persist whenever the log changes. The shell then writes it to disk before the response leaves.',
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const kept: LogEntry[] = [];
    for (let round = 1; round <= ROUNDS; round++) {
      const end = position(kept.at(-1) ?? peer.end);
      const [entry] = peer.entries(end.index, [peer.term], context.unique('kept'));
      await peer.expectAccepted(`entry ${entry.index}`, end, [entry]);
      kept.push(entry);
      await context.faults.kill(NODE_UNDER_TEST);
      await context.faults.restart(NODE_UNDER_TEST);
      await peer.expectLog(kept, `after it accepted entry ${entry.index} and was killed`);
      const { commitIndex } = await peer.status();
      context.expect(commitIndex < entry.index, {
        expected: `after the restart, node1 has entry ${entry.index}, but doesn't treat it as committed, because no leader has said so`,
        seen: `its commitIndex is ${commitIndex}`,
        about: { nodes: ['node1'], fields: { index: entry.index } },
        hints: [
          'A node finds entries on its disk after a restart. Could another leader have replaced them in the meantime?',
          'commitIndex is 0 after a restart. It rises when a leader says what is committed.',
        ],
      });
      await peer.expectAccepted(`a heartbeat that follows entry ${entry.index}`, position(entry), []);
    }
    await expectTermOnDisk(context, peer, position(kept.at(-1)!));
    context.fact(`${ROUNDS} entries accepted, node1 killed after each of them, and all were there`);
  },
};

/** A message can bring a new term without changing the log. @param end where node1's log ends */
async function expectTermOnDisk(context: CheckContext, peer: RaftPeer, end: Position): Promise<void> {
  const heartbeats = [
    { term: peer.term + 1, prev: end, what: 'a heartbeat' },
    { term: peer.term + 2, prev: { ...end, index: end.index + 1 }, what: "a heartbeat that didn't fit" },
  ];
  for (const { term, prev, what } of heartbeats) {
    await peer.append(prev, [], { term });
    await context.faults.restart(NODE_UNDER_TEST);
    const { currentTerm } = await peer.status();
    context.expect(currentTerm === term, {
      expected: `after a restart, node1 is still in term ${term}, which it entered because of ${what}`,
      seen: `it's in term ${currentTerm}`,
      about: { nodes: [NODE_UNDER_TEST], fields: { term } },
      hints: [
        'This message added nothing to the log. What else did it change that has to be on disk?',
        'Entering a later term sets effects.persist. Nothing may set it back.',
      ],
    });
  }
}
