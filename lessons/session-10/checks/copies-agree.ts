import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';

const KEYS = 6;

export const check: Check = {
  id: 'copies-agree',
  property: 'All nodes have the same copy, made only from committed commands',
  hints: [
    'There are several copies of the store, and each node makes its own from its log. What makes them equal?',
    'apply may depend only on the command and the state. It is called for committed entries, in order, once each, and after a restart from the beginning.',
  ],
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  live: 'the state machines are on real nodes, and some die',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows on all nodes what state-follows-the-log checks on a single one.',
  async run(context: CheckContext) {
    const cluster = new Cluster(context, NODES);
    const store = new KeyValues(context);
    const old = await cluster.leader();
    const keys = Array.from({ length: KEYS }, () => context.unique('copy'));
    for (const [n, key] of keys.entries()) await store.write(NODES[n % NODES.length]!, key, `v${n}`);
    await store.erase('node1', keys[0]!);
    const text = context.unique('text');
    await store.write('node2', text, '');
    const appended: string[] = [];
    for (const [n, node] of NODES.entries()) {
      const numbered = { client: text, request: n + 1 };
      await context.eventually(`${node} appends to ${text}`, async () => {
        return (await store.append(node, text, `<${n}>`, { numbered })).status === 200;
      });
      appended.push(`<${n}>`);
    }
    const expectCopies = async (written: readonly string[], when: string) => {
      await store.expectLocal(NODES, keys[0]!, undefined, `deleted, ${when}`);
      for (const key of written) await store.expectLocal(NODES, key, `v${keys.indexOf(key)}`, when);
      await store.expectLocal(NODES, text, appended.join(''), `appended to by all, ${when}`);
    };
    await expectCopies(keys.slice(1), 'when nothing is going on');
    // What a leader writes while it's isolated must be in its log, but not in its copy.
    await context.faults.isolate(old.node);
    const draft = context.node(old.node).try('PUT', pathOf(keys[1]!), { value: 'draft' });
    const next = await cluster.successorOf(old);
    await draft;
    context.expectEqual(
      await store.local(old.node, keys[1]!),
      'v1',
      `the value in the copy of ${old.node}, which is isolated and has a different one in its log,`,
    );
    await context.faults.heal();
    await cluster.leader();
    // The isolated leader's write may have been committed since, or replaced.
    await expectCopies(keys.slice(2), `after ${next.node} took over from ${old.node}`);
    context.fact(
      `${KEYS + 1} keys were the same on all nodes, before and after ${next.node} took over from ${old.node}`,
    );
  },
};
