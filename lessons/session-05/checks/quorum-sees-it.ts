import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

const OWN_LOG: Hints = [
  "This node has the entry, and the only one that it can reach doesn't. Whose logs make up the majority?",
  'The node that serves the read counts toward the majority, so the end of its own log counts, too.',
];

export const check: Check = {
  id: 'quorum-sees-it',
  property: 'quorum returns acknowledged writes, even before a follower has applied them',
  hints: [
    "Two followers have the entry in their logs, but haven't applied it. What do their values say, and what do their logs say?",
    'We provide quorum.ts: a majority of the nodes say how long their logs are, and the read waits until this node has applied that much.',
    '`gather` leaves out silent nodes, so check that enough have responded. Then wait with `keyValues.applied.reaches`, and get the value only after that.',
  ],
  chapter: 'data-store/07-consistency.md#ask-a-majority',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const { node: leader } = await cluster.leader();
    const client = new SessionClient(context);
    const key = context.unique('quorum');
    await client.write(leader, key, 'old', { ack: 'all' });
    await cluster.logsAgree();
    const followers = without(leader);
    const quorum = { level: 'quorum' } as const;
    for (const node of followers)
      await client.expectValue(node, key, 'old', 'nothing has failed yet', quorum);
    // The entry reaches the followers, but no later heartbeat does, so they don't learn that it's committed.
    const interceptors = await Promise.all(
      followers.map((to) =>
        context.proxy.intercept({
          from: leader,
          to,
          contains: '"Heartbeat"',
          action: 'hold-request',
          times: 0,
        }),
      ),
    );
    await client.write(leader, key, 'new');
    const why = `acknowledged by ${leader}, without a heartbeat since`;
    const responses = await Promise.all(
      followers.map((node) => client.expectValueOrNothing(node, key, 'new', why, quorum)),
    );
    await Promise.all(interceptors.map((interceptor) => interceptor.remove()));
    await cluster.leader();
    for (const node of NODES) await client.expectValue(node, key, 'new', 'heartbeats arrive again', quorum);
    // Now only one follower gets the entry, and it can ask only the other one.
    const { node: next } = await cluster.leader();
    const [near, far] = without(next) as [string, string];
    await context.faults.cut(next, far);
    await client.write(next, key, 'newer');
    await context.faults.partition([[next], [near, far]]);
    await withHints(OWN_LOG, () =>
      client.expectValueOrNothing(near, key, 'newer', `${near} has it, but ${far} doesn't`, quorum),
    );
    context.fact(
      `without a heartbeat, ${followers.join(' and ')} returned ${responses.map(({ status }) => status).join(' and ')}`,
    );
  },
};
