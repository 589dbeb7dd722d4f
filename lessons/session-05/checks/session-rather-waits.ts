import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

/** A response must not take longer than this on an idle machine, ms. */
const BOUND_MS = 5_000;
const FROM_THE_FUTURE = '999999999';

export const check: Check = {
  id: 'session-rather-waits',
  property: "session: a node that's behind never returns an old value to a client that has seen a newer one",
  hints: [
    "A node is isolated, and a client's token says that it has seen more. What can the node return? And what if the client hasn't seen more?",
    'applied.reaches returns false when it has waited long enough: return undefined then. If it returns true, you need no other node.',
  ],
  chapter: 'data-store/07-consistency.md#a-slip-of-paper',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const { node: leader } = await cluster.leader();
    const [away] = without(leader) as [string];
    const key = context.unique('profile');
    const ann = new SessionClient(context);
    const ben = new SessionClient(context);
    await ann.write(leader, key, 'first', { ack: 'all' });
    const first = ann.token;
    ben.token = first;
    const timeoutMs = context.scaleTimeout(BOUND_MS);
    const session = { level: 'session', timeoutMs } as const;
    await ben.expectValue(away, key, 'first', 'before it was isolated', session);
    // Another node may have served that read, so wait until this one has its own copy.
    await expectEventually(context, away, key, 'first');
    await context.faults.isolate(away);
    await ann.write(leader, key, 'second');
    await cluster.forgetsLeader(away);
    const wroteIt = 'isolated, and the client has written "second"';
    await ann.expectValueOrNothing(away, key, 'second', wroteIt, session);
    // The last response's token may include later entries, which the isolated node doesn't have.
    ben.token = first;
    await ben.expectValue(away, key, 'first', 'isolated, and the client has only seen "first"', session);
    await context.faults.heal();
    await cluster.leader();
    await ann.expectValue(away, key, 'second', 'after the network healed', session);
    await Promise.all(NODES.map((node) => fromTheFuture(context, node, key, timeoutMs)));
    context.fact(`the isolated ${away} returned the old value to one client, and none to the other`);
  },
};

/** Sends a token that's far ahead of every node. */
async function fromTheFuture(
  context: CheckContext,
  node: string,
  key: string,
  timeoutMs: number,
): Promise<void> {
  const client = new SessionClient(context, FROM_THE_FUTURE);
  const response = await client.get(node, key, { level: 'session', timeoutMs });
  const what = `GET /${key}?consistency=session at ${node} with the token ${FROM_THE_FUTURE}`;
  context.expectStatus(response, [503, 504], what);
}
