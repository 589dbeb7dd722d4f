import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';
import { decided } from '../../shared/repeat-until.ts';

export const check: Check = {
  id: 'minority-refuses',
  property: 'An isolated node soon refuses reads and writes, and a write that got a 503 never happens',
  hints: [
    "The old leader is isolated and doesn't know it. What can it tell a client?",
    "A 503 promises that nothing happened. Once the command is in the log, you can't promise that, so return a 504. And a read that no majority confirms returns no value.",
    'If `effects.proposed` is null, the plumbing assumes that nothing happened, so set it whenever you add the command to the log. Never confirm a read without a majority.',
  ],
  chapter: 'consensus/15-consensus-system.md#maybe',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new Cluster(context, NODES);
    const store = new KeyValues(context);
    const old = await cluster.leader();
    const key = context.unique('cut');
    await store.write(old.node, key, 'before');
    await context.faults.isolate(old.node);
    const requests = [
      { what: 'PUT', value: 'alone', response: store.put(old.node, key, 'alone') },
      { what: 'GET', response: store.get(old.node, key) },
    ];
    const next = await cluster.successorOf(old);
    const late = 'alone and late';
    requests.push({ what: 'a later PUT', value: late, response: store.put(old.node, key, late) });
    requests.push({ what: 'a later GET', response: store.get(old.node, key) });
    await store.write(next.node, key, 'meanwhile');
    const refusals: string[] = [];
    const never: string[] = [];
    const maybe: string[] = [];
    for (const { what, value, response } of requests) {
      const refusal = await response;
      const { status } = refusal;
      refusals.push(`${what} ${status}`);
      context.expect(status === 503 || status === 504, {
        expected: `the isolated ${old.node} returns 503 or 504 for ${what}, because it can't know what the majority does`,
        seen: `${status}`,
        shownBy: [refusal],
        about: { nodes: [old.node] },
      });
      if (value !== undefined) (status === 503 ? never : maybe).push(value);
    }
    await context.faults.heal();
    await cluster.leader();
    const allowed = ['meanwhile', ...maybe];
    const { value } = await context.eventually(
      `${old.node} responds to a read after the network healed`,
      async () => {
        const response = await store.get(old.node, key);
        return response.status === 200 && response.body;
      },
    );
    context.expect(allowed.includes(value), {
      expected: `${old.node} returns "meanwhile", which the majority wrote while it was isolated, or a value that got a 504`,
      seen: JSON.stringify(value),
    });
    for (const refused of never) {
      const copies = await Promise.all(NODES.map((node) => store.local(node, key)));
      context.expect(!copies.includes(refused), {
        expected: `a write that got a 503 never happens, so no key holds ${JSON.stringify(refused)}`,
        seen: JSON.stringify(copies),
        about: { nodes: [old.node], values: [refused] },
      });
    }
    const deaf = await heardAndDeaf(context, cluster, store);
    context.fact(`the isolated ${old.node} returned ${refusals.join(', ')}; ${next.node} went on; ${deaf}`);
  },
};

/**
 * All nodes hear the leader, but it hears none of them. Its command is in all logs, and the next leader will
 * commit it, whichever node that is. So it takes effect once, and no response may deny that.
 *
 * @returns what was seen
 */
async function heardAndDeaf(context: CheckContext, cluster: Cluster, store: KeyValues): Promise<string> {
  const { node } = await cluster.leader();
  const key = context.unique('deaf');
  await Promise.all(without(node).map((other) => context.faults.cut(other, node)));
  const { status } = await store.append(node, key, 'once');
  await context.faults.heal();
  await cluster.leader();
  const { body } = await decided(context, `GET ${pathOf(key)} at ${node}`, [200, 404], () =>
    store.get(node, key),
  );
  const value = body?.value ?? '';
  const allowed = { 200: ['once'], 503: [''] }[status] ?? ['', 'once'];
  context.expect(allowed.includes(value), {
    expected: `${node}, which led but got no responses, returned ${status} for an append, so it ${{ 200: 'happened once', 503: 'never happened' }[status] ?? 'happened once or not at all'}`,
    seen: value === '' ? "there's nothing" : `the key holds ${JSON.stringify(value)}`,
  });
  return `${node}, which got no responses, returned ${status}`;
}
