import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

/** Elections are random, so it can take several until each node has won one. */
const MAX_ELECTIONS = 10;

export const check: Check = {
  id: 'new-leader-looks-first',
  property: 'strong: a new leader responds only once it knows everything the old one acknowledged',
  hints: [
    'The old leader acknowledged a write, and died before it could tell the others that it was committed. What does the new leader know?',
    "It has the entry in its log, but not among its values. leadership.isReady says when the leader's own first entry is committed, and with it all the earlier ones.",
    'It has the entry in its log, but not among its values, even if a majority accepts its heartbeats. Wait for its first entry of this term, no matter what it found out in an earlier one.',
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    if (context.virtual) await letEachLead(context, cluster, client);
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

/** Each node serves a read as the leader. What it found out in that term proves nothing in a later one. */
async function letEachLead(
  context: CheckContext,
  cluster: StoreCluster,
  client: SessionClient,
): Promise<void> {
  const key = context.unique('earlier');
  const haveLed = new Set<string>();
  for (let elections = 0; elections < MAX_ELECTIONS; elections++) {
    const leader = await cluster.leader();
    await client.write(leader.node, key, 'same', { ack: 'all' });
    if (without(leader.node).every((node) => haveLed.has(node))) return;
    await client.expectValueOrNothing(leader.node, key, 'same', 'it was acknowledged', { level: 'strong' });
    haveLed.add(leader.node);
    await context.faults.pause(leader.node);
    await cluster.successorOf(leader);
    await context.faults.resume(leader.node);
  }
}

/** Loses all messages of this type from now on. */
function lose(context: CheckContext, type: string, from: string, to: string) {
  return context.proxy.intercept({ from, to, contains: `"${type}"`, action: 'lose-request', times: 0 });
}
