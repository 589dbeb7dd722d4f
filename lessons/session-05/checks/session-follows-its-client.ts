import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { decided } from '../../shared/repeat-until.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { SessionGuarantees } from '../../store/guarantees.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

/** How long a message to the slow follower takes, ms. A client's pause between two requests is shorter. */
const SLOW_MS = 80;
const ROUNDS = 5;

export const check: Check = {
  id: 'session-follows-its-client',
  property: 'session: a client that switches nodes sees its own writes and never goes back in time',
  hints: [
    "The token says what the client has seen. What should a node do if it isn't that far yet, and which token does the client get back?",
    'Read only when this node has applied as much as the token says. The new token covers everything that this node has applied, not just the key, and never goes down.',
    '`keyValues.applied.reaches` waits until this node has applied that much, so get the value only after that. The plumbing makes the new token.',
  ],
  chapter: 'data-store/07-consistency.md#a-slip-of-paper',
  live: 'a real client moves between real nodes',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const { node: leader } = await new StoreCluster(context).leader();
    const [slow, other] = without(leader) as [string, string];
    await context.faults.delay(SLOW_MS, leader, slow);
    const hops = [slow, leader, other, slow] as const;
    const clients = ['Ann', 'Ben'].map((name) => ({
      name,
      client: new SessionClient(context),
      guarantees: new SessionGuarantees(context, name),
    }));
    const keys = [context.unique('ann'), context.unique('ben')];
    let reads = 0;
    const work = async (who: (typeof clients)[number], own: string) => {
      for (let round = 0; round < ROUNDS; round++) {
        const { version } = await who.client.write(leader, own, round);
        who.guarantees.wrote(own, version, who.client.lastWrite);
        for (const [n, node] of hops.entries()) {
          // The client takes turns reading its own key and the other client's, because one token covers both.
          const key = n % 2 === 0 ? own : keys.find((each) => each !== own)!;
          const what = `GET /${key}?consistency=session at ${node}`;
          const response = await decided(context, what, [200, 404], () =>
            who.client.get(node, key, { level: 'session' }),
          );
          who.guarantees.read(
            key,
            response.body?.version,
            `at ${node}, with the token ${who.client.token}`,
            response,
          );
          reads += 1;
        }
      }
    };
    await Promise.all(clients.map((who, n) => work(who, keys[n]!)));
    await toldByAnother(context, leader, slow);
    context.fact(
      `${reads} reads by two clients at ${NODES.length} nodes, of which ${slow} was ${SLOW_MS} ms behind`,
    );
  },
};

/** Ann tells Ben what she wrote, and gives him her token. */
async function toldByAnother(context: CheckContext, leader: string, slow: string): Promise<void> {
  const ann = new SessionClient(context);
  const key = context.unique('post');
  await ann.write(leader, key, 'edited');
  const ben = new SessionClient(context, ann.token);
  const why = 'with the token of the client that wrote it';
  await ben.expectValue(slow, key, 'edited', why, { level: 'session' });
}
