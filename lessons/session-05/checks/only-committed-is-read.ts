import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { StorePeer } from '../../store/peer.ts';
import { SessionClient } from '../../store/session-client.ts';

export const check: Check = {
  id: 'only-committed-is-read',
  property: 'Even eventual returns only committed values, never one that could still disappear',
  hints: [
    "An entry is in this node's log. Is it certain to stay there?",
    "Read from this.#keyValues, not from the log. The leader's commitIndex counts only as far as this node's log is known to match the leader's.",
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
    await expectEventually(context, NODE_UNDER_TEST, one.key!, one.value);
    await misses(two.key!, 'which comes after the committed entries');
    // Another leader has a different entry at that index, and has committed it. node1 doesn't have it yet.
    await peer.heartbeat(term + 1, { from: 'node3', commitIndex: two.index });
    await misses(two.key!, `after the leader of term ${term + 1} has committed another entry ${two.index}`);
    await peer.append(end, [one], { term: term + 1, from: 'node3', leaderCommit: two.index });
    await misses(two.key!, `after a Replicate that shows only that the logs match up to entry ${one.index}`);
    context.fact(
      'one entry could be read once it was committed; another one never was committed, and never could be read',
    );
  },
};
