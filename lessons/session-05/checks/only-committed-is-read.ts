import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { position } from '../../shared/position.ts';
import type { LogEntry } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { StorePeer } from '../../store/peer.ts';
import { SessionClient } from '../../store/session-client.ts';

/** Long enough for a node to notice that its election timer has fired, ms. */
const TIMED_OUT_MS = 200;

const IS_COMMITTED: Hints = [
  "node1 got this entry from the leader whose heartbeat now says that it's committed. What keeps it from applying the entry?",
  "A heartbeat's commit index counts as far as the logs are known to match, and here they match to the end.",
];

export const check: Check = {
  id: 'only-committed-is-read',
  property: 'Even eventual returns only committed values, never one that could still disappear',
  hints: [
    "An entry is in this node's log. Is it certain to stay there?",
    "Read from this.#keyValues, not from the log. The leader's commitIndex counts only as far as this node's log is known to match the leader's.",
    "`keyValues.commit` trusts the index that you pass. In both `onHeartbeat` and `onReplicate`, limit it to what's known to match the log of this term's leader.",
  ],
  chapter: 'data-store/07-consistency.md#the-ladder',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const client = new SessionClient(context);
    const { term, end } = peer;
    const mark = context.unique('e');
    const [one, two] = peer.entries(end.index, [term, term], mark);
    const eventual = { level: 'eventual' } as const;
    const misses = async (key: string, when: string) =>
      context.expectStatus(
        await client.get(NODE_UNDER_TEST, key, eventual),
        404,
        `GET of ${key} at node1, ${when},`,
      );

    await peer.append(end, [one, two]);
    await misses(one.key!, 'when it is in the log, but not yet known to be committed');
    await peer.heartbeat(term, { commitIndex: one.index });
    await withHints(IS_COMMITTED, () => expectEventually(context, NODE_UNDER_TEST, one.key!, one.value));
    await misses(two.key!, 'which comes after the committed entries');
    // node2 loses that entry, leads again, and commits a different one. node1 doesn't have it yet.
    await peer.heartbeat(term + 1, { from: 'node2', commitIndex: two.index });
    await misses(
      two.key!,
      `after node2, which leads again in term ${term + 1}, has committed another entry ${two.index}`,
    );
    await peer.heartbeat(term + 2, { from: 'node3', commitIndex: two.index });
    await misses(two.key!, `after the leader of term ${term + 2} has committed another entry ${two.index}`);
    await peer.append(end, [one], { term: term + 2, from: 'node3', leaderCommit: two.index });
    await misses(two.key!, `after a Replicate that shows only that the logs match up to entry ${one.index}`);
    if (context.virtual) {
      const draft = await loseElection(context, peer, one);
      await misses(
        draft.key!,
        `after it has lost an election to a node that committed another entry ${draft.index}`,
      );
    }
    context.fact(
      'one entry could be read once it was committed; another one never was committed, and never could be read',
    );
  },
};

/** A node can also enter a term through its own timer. @returns an entry that it got in the term before */
async function loseElection(context: CheckContext, peer: StorePeer, committed: LogEntry): Promise<LogEntry> {
  const term = committed.term + 2;
  const [kept, draft] = peer.entries(committed.index, [term - 1, term], context.unique('f'));
  await peer.append(position(committed), [kept, draft], { term, from: 'node3', leaderCommit: kept.index });
  context.virtual!.fireElectionTimer(NODE_UNDER_TEST);
  await context.elapse(TIMED_OUT_MS);
  await peer.heartbeat(term + 1, { from: 'node2', commitIndex: draft.index });
  return draft;
}
