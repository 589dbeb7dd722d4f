import { type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

const KEEPS_THE_ACK: Hints = [
  'The client sent this write to a follower. Does the leader learn which ack it asked for?',
  '',
];

export const check = stageCheck({
  id: 'forwards-the-level',
  property: "A follower that's behind forwards a session read, and a write keeps its ack when it's forwarded",
  hints: [
    'This follower never gets the entry that the token names. How long should it wait, and which node can serve the read?',
    "If `keyValues.applied.reaches` says that the time is up, don't refuse the read yet.",
  ],
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    const { node: leader } = await cluster.leader();
    const [behind, other] = without(leader) as [string, string];
    const key = context.unique('forwarded');
    const value = context.unique('value');
    // One follower hears the heartbeats, but never gets this entry, not even by asking for it.
    for (const from of without(behind))
      await context.proxy.intercept({
        from,
        to: behind,
        path: '/_rpc',
        contains: value,
        action: 'lose-request',
        times: 0,
      });
    for (const to of without(behind))
      await context.proxy.intercept({
        from: behind,
        to,
        contains: '"Sync"',
        action: 'lose-request',
        times: 0,
      });
    const response = await client.put(other, key, value, { ack: 'all' });
    await withHints(KEEPS_THE_ACK, () =>
      context.expectStatus(
        response,
        [503, 504],
        `PUT with ack=all at ${other}, a follower, when ${behind} doesn't get the entry,`,
      ),
    );
    await client.write(leader, key, value);
    await client.expectValue(behind, key, value, 'it can reach the leader', { level: 'session' });
  },
});
