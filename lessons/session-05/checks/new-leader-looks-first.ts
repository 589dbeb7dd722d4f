import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'new-leader-looks-first',
  promise: 'strong: a new leader responds only once it knows everything the old one acknowledged',
  hints: [
    'The old leader acknowledged a write, and died before it could tell the others that it was committed. What does the new leader know?',
    "It has the entry in its log, but not among its values. leadership.isReady says when the leader's own first entry is committed, and with it all the earlier ones.",
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    const old = await cluster.leader();
    const [one, other] = without(old.node) as [string, string];
    const key = context.unique('promised');
    await client.write(old.node, key, 'before', { ack: 'all' });
    await cluster.logsAgree();
    // The entry arrives everywhere, but no node hears that it's committed.
    for (const to of [one, other]) await lose(context, 'Heartbeat', old.node, to);
    await client.write(old.node, key, 'acknowledged', { ack: 'all' });
    // The new leader's first entry doesn't arrive anywhere, so it can't be committed.
    const interceptors = [
      await lose(context, 'Replicate', one, other),
      await lose(context, 'Replicate', other, one),
    ];
    await context.faults.kill(old.node);
    const next = await cluster.successorOf(old);
    const read = (why: string) =>
      client.expectValueOrNothing(next.node, key, 'acknowledged', why, { level: 'strong' });
    const blind = await read(`it was just elected, and ${old.node} had acknowledged this before it died`);
    await Promise.all(interceptors.map((interceptor) => interceptor.remove()));
    await context.eventually(
      'the new leader responds',
      async () => (await read('a little later')).status === 200,
    );
    context.fact(
      `${next.node} returned ${blind.status} until its own first entry was committed, and then the value`,
    );
  },
};

/** Loses all messages of this type from now on. */
function lose(context: CheckContext, type: string, from: string, to: string) {
  return context.proxy.intercept({ from, to, contains: `"${type}"`, action: 'lose-request', times: 0 });
}
