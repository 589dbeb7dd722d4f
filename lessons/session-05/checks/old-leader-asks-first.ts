import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { expectOwnRound } from '../../store/own-round.ts';
import { SessionClient } from '../../store/session-client.ts';
import { longBelief } from '../../store/settings.ts';

const ROUNDS = 3;

export const check: Check = {
  id: 'old-leader-asks-first',
  property:
    "strong: a leader that was replaced doesn't return stale values, even if it thinks it still leads",
  hints: [
    'A leader is isolated. For a while it says "I lead", and so does another node. What does it have to find out before it responds to a read?',
    'leadership.confirm asks all nodes and returns true if a majority still follows. Call it after the read arrived, and act on the result.',
    'Start a new round for each read, even if the key is missing. Responses to heartbeats that left before the read arrived prove nothing.',
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  services: NODES,
  settings: longBelief,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const client = new SessionClient(context);
    const strong = { level: 'strong' } as const;
    await expectOwnRound(context, (await cluster.leader()).node, 'strong');
    let believed = 0;
    for (let round = 1; round <= ROUNDS && believed === 0; round++) {
      const old = await cluster.leader();
      const key = context.unique('belief');
      await client.write(old.node, key, 'old');
      await client.expectValue(old.node, key, 'old', 'it leads', strong);
      await context.faults.isolate(old.node);
      const next = await cluster.successorOf(old, 10_000);
      await client.write(next.node, key, 'new');
      const why = `it led in term ${old.term}; ${next.node} leads in term ${next.term} and has acknowledged "new"`;
      await client.expectValueOrNothing(old.node, key, 'new', why, strong);
      // A node that still leads now has led the whole time.
      const health = await cluster.health(old.node);
      if (health?.role === 'leader' && health.term === old.term) believed += 1;
      await client.expectValue(without(old.node)[0]!, key, 'new', `${next.node} leads`, strong);
      await context.faults.heal();
    }
    context.fact(
      believed > 0
        ? "an old leader thought that it still led, and didn't return a value"
        : 'each old leader had stepped down before it could be asked',
    );
  },
};
