import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'eventual-reads-alone',
  property: 'eventual returns what this node has, even if the node is isolated and has no leader',
  hints: [
    "What does a node know without asking another one? And what can't it know?",
    'eventual returns what this node has applied, and asks no other node. strong and quorum need other nodes, and a request without a level means strong.',
  ],
  chapter: 'data-store/07-consistency.md#the-ladder',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    const key = context.unique('timetable');
    const { node: leader } = await cluster.leader();
    const [away] = without(leader) as [string];
    await client.write(leader, key, 'old');
    await expectEventually(context, away, key, 'old');
    await context.faults.isolate(away);
    await client.write(leader, key, 'new');
    const began = performance.now();
    await cluster.forgetsLeader(away);
    const requestedAt = performance.now();
    const why = 'it is isolated and missed the new value';
    await client.expectValue(away, key, 'old', why, { level: 'eventual' });
    const respondedMs = Math.round(performance.now() - requestedAt);
    const staleMs = Math.round(performance.now() - began);
    for (const request of [{ level: 'strong' }, { level: 'quorum' }, {}] as const) {
      const response = await client.get(away, key, request);
      const how = 'level' in request ? `?consistency=${request.level}` : ', which means strong,';
      context.expectStatus(response, [503, 504], `GET /${key}${how} at ${away}, which is isolated,`);
    }
    const there = `written there while ${away} is isolated`;
    await client.expectValue(leader, key, 'new', there, { level: 'strong' });
    await context.faults.heal();
    await expectEventually(context, away, key, 'new');
    // Even a leader that can't reach the others doesn't have to ask them.
    const { node } = await cluster.leader();
    await context.faults.isolate(node);
    const response = await client.get(node, key, { level: 'eventual' });
    context.expectStatus(response, 200, `GET /${key}?consistency=eventual at ${node}, an isolated leader,`);
    context.fact(
      `${away} still returned the old value ${staleMs} ms after the new one was written, and took ${respondedMs} ms to respond`,
    );
  },
};
