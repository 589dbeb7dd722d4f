import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { brief } from '../../shared/brief.ts';
import { tooBusy } from '../../shared/too-busy.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

const WRITES = 5;

export const check: Check = {
  id: 'acknowledged-as-asked',
  property: 'ack=all waits for all three nodes, ack=majority for two, and ack=one only for the leader',
  hints: [
    'Which nodes must have a write on disk before the client hears "done"? The client told you.',
    "With ack=one, the leader's own copy is enough. Any other write has to wait for other nodes, even one without ack, which means ack=majority.",
    '`keyValues.applied` only tells you what a majority has. For the other two, `write` has to wait for something else: its own sync, or the follower that has confirmed the least.',
  ],
  chapter: 'data-store/07-consistency.md#acknowledged-by-whom',
  live: 'the copies are on real nodes',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    await cluster.leader();
    for (let n = 0; n < WRITES; n++) {
      const key = context.unique('all');
      const { version: index } = await client.write(NODES[n % 3]!, key, n, { ack: 'all' });
      for (const node of NODES) {
        const where = `the log of ${node} when the write with ack=all was acknowledged`;
        expectInLog(
          context,
          [{ key, value: n, index, step: client.lastWrite }],
          await cluster.log(node, index),
          where,
        );
      }
    }
    const { node: leader, term } = await cluster.leader();
    const [away, near] = without(leader) as [string, string];
    await context.faults.isolate(away);
    const all = client.put(leader, context.unique('all'), 'for all', { ack: 'all' });
    // This write comes after the one with ack=all in the log, so now that one is on a majority, too.
    await client.write(leader, context.unique('two'), 'for two', { ack: 'majority' });
    await context.faults.isolate(near);
    const now = await cluster.health(leader);
    if (now?.role !== 'leader' || now.term !== term) {
      tooBusy(context, `${leader} was no longer the leader when ${away} and ${near} were cut off.`);
    }
    const alone = `at ${leader}, while ${away} and ${near} are isolated,`;
    const key = context.unique('one');
    const one = await client.put(leader, key, 'for one', { ack: 'one' });
    context.expectStatus(one, 200, `PUT with ack=one ${alone}`);
    const read = await client.get(leader, key, { level: 'eventual' });
    context.expect(read.status !== 200, {
      expected: `an eventual read ${alone} doesn't return the write with ack=one, which isn't committed`,
      seen: `${read.status} ${brief(read.body)}`,
      hints: [
        'Only the leader has this write, so it can still be lost. Does acknowledging a write make it committed?',
        'ack decides only when the client gets its response. An entry is applied once a majority has it.',
      ],
    });
    const two = await client.put(leader, context.unique('two'), 'for two', {});
    context.expectStatus(two, [503, 504], `PUT without ack (which means ack=majority) ${alone}`);
    context.expectStatus(await all, 504, `PUT with ack=all at ${leader}, while ${away} is isolated,`, {
      status: 200,
      impact: `a write with ack=all is acknowledged, although ${away} doesn't have it`,
    });
    await context.faults.heal();
    const log = await cluster.logsAgree();
    const fate = log.some(({ value }) => value === 'for one') ? 'survived' : 'was lost';
    context.fact(
      `while it was alone, ${leader} acknowledged a write with ack=one; after the network healed, that write ${fate}`,
    );
  },
};
