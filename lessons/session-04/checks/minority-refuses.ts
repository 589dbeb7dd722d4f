import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

/** A response must not take longer than this on an idle machine, ms. */
const BOUND_MS = 4_000;

export const check: Check = {
  id: 'minority-refuses',
  property:
    'An isolated leader acknowledges nothing, the others go on, and once the network heals, all logs agree',
  hints: [
    "The leader can't reach any other node, and the others elect a new one. What can the old one still promise its clients?",
    "A write that isn't on a majority gets a 504. A leader that hasn't heard from a majority for a while stops leading, and then it refuses reads and writes.",
    'Remember when each follower last responded, and count the recent ones with every heartbeat. A node that steps down stays in its term, and needs its election timer again.',
  ],
  chapter: 'data-store/06-replication.md#when-may-i-say-done',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const old = await cluster.leader();
    const key = context.unique('account');
    await store.write(old.node, key, 'before');
    await context.faults.isolate(old.node);
    const timeoutMs = context.scaleTimeout(BOUND_MS);
    const write = store.put(old.node, key, 'from the minority', { timeoutMs });
    const next = await cluster.successorOf(old);
    const { version } = await store.write(next.node, key, 'from the majority');
    const responses: [Awaited<typeof write>, string][] = [
      [await write, `PUT /${key} at ${old.node}, the isolated leader,`],
      [await store.put(old.node, key, 'later', { timeoutMs }), `a second PUT /${key} there`],
      [await store.get(old.node, key, { timeoutMs }), `GET /${key} there, after ${next.node} was elected,`],
    ];
    for (const [response, what] of responses) context.expectStatus(response, [503, 504], what);
    if (responses[0]![0].status === 503) {
      const tail = await cluster.log(old.node);
      context.expect(!tail.some((entry) => entry.key === key && entry.value === 'from the minority'), {
        expected: `503 promises that nothing happened; if ${old.node} has the write in its log, it may survive, so the response is 504`,
        seen: `it returned 503, but has the entry ${brief(tail.find((entry) => entry.value === 'from the minority'))}`,
        about: { nodes: [old.node], values: ['from the minority'] },
      });
    }
    await context.faults.heal();
    const log = await cluster.logsAgree();
    context.expectEqual(
      log[version - 1]?.value,
      'from the majority',
      `entry ${version} of all logs, acknowledged by the majority`,
      { about: { nodes: [old.node], fields: { index: version } } },
    );
    // A write that got a 504 may have survived. In that case, it comes after the other write, on every node.
    const values = await Promise.all(NODES.map(async (node) => (await store.read(node, key)).value));
    context.expect(new Set(values).size === 1, {
      expected: `all nodes return the same value of ${key} after the network heals`,
      seen: brief(values),
      about: { nodes: [old.node], values: [key] },
    });
    const statuses = responses.map(([{ status }]) => status).join(', ');
    context.fact(
      `while it was isolated, ${old.node} returned ${statuses}, and ${next.node} led in term ${next.term}; after the network healed, all agreed`,
    );
  },
};
