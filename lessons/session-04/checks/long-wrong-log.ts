import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues, pathOf } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../store/settings.ts';

const DRAFTS = 3;

export const check: Check = {
  id: 'long-wrong-log',
  property: "A long log of unacknowledged writes doesn't win against a short one with an acknowledged write",
  hints: [
    'One log is longer, and the other one has a later last entry. What did each candidate say about its log, and which responses did the winner count?',
    'shouldGrantVote compares the terms of the last entries first. The length counts only if the terms are equal.',
    'A candidate sends `log.lastTerm`, which can be earlier than `state.term`. And `gather` returns refusals, too, so look at "granted" in each response.',
  ],
  chapter: 'data-store/06-replication.md#who-may-not',
  worthKeeping: 'It shows in a whole election what votes-for-newer-logs checks with single requests.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const old = await cluster.leader();
    await cluster.logsAgree();
    await context.faults.isolate(old.node);
    const drafts = Array.from({ length: DRAFTS }, () =>
      context.node(old.node).try('PUT', pathOf(context.unique('draft')), { value: 'draft' }),
    );
    const next = await cluster.successorOf(old);
    const key = context.unique('kept');
    const { version } = await store.write(next.node, key, 'acknowledged');
    const acknowledged = (await Promise.all(drafts)).filter(
      ({ response }) => response?.status === 200,
    ).length;
    context.expectEqual(acknowledged, 0, `how many writes ${old.node} acknowledged while it was cut off`, {
      about: { nodes: [old.node] },
    });
    const [long, short] = await Promise.all([cluster.log(old.node), cluster.log(next.node)]);
    if (long.length < short.length) {
      context.inconclusive(
        `The log of ${old.node} didn't become the longer one: ${long.length} entries against ${short.length}.`,
        'dsc verify long-wrong-log',
      );
    }
    await context.faults.kill(next.node);
    await context.faults.heal();
    const survivor = without(old.node, next.node)[0]!;
    const among = [old.node, survivor];
    const won = await cluster.leader({ among, after: next.term, withinMs: 8 * ELECTION_MAX_MS });
    context.expect(won.node === survivor, {
      expected: `${survivor} is elected: its log is shorter (${short.length} entries), but ends in term ${short.at(-1)?.term} and has the acknowledged write of ${key}`,
      seen: `${won.node} leads in term ${won.term}: its log is longer (${long.length} entries), ends in term ${long.at(-1)?.term}, and lacks that write`,
      impact: `${won.node} is elected without the acknowledged write of ${key}`,
      shownBy: [context.lastRequest(next.node, `PUT ${pathOf(key)}`), cluster.takeoverOf(won)],
      about: { nodes: [survivor, won.node], fields: { type: 'RequestVote', term: won.term } },
    });
    const log = await cluster.logsAgree(among);
    context.expect(log[version - 1]?.key === key, {
      expected: `entry ${version} is the acknowledged write of ${key}`,
      seen: JSON.stringify(log[version - 1]) ?? 'the log ends before it',
      about: { values: [key], fields: { index: version } },
      evidence: [
        `${old.node} had ${long.length} entries, the last one from term ${long.at(-1)?.term}`,
        `${survivor} had ${short.length}, the last one from term ${short.at(-1)?.term}`,
      ],
    });
    for (const node of among)
      await store.expectValue(node, key, 'acknowledged', 'although a node with a longer log ran for leader');
    context.fact(
      `${old.node} had ${long.length} entries, the last one from term ${long.at(-1)!.term}; ${survivor} had ${short.length}, the last one from term ${short.at(-1)!.term}, and won`,
    );
  },
};
