import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'converges-in-silence',
  property: 'A restarted follower serves the latest write, even if no one writes again',
  hints: [
    'The follower has the entry on disk, so the leader sends it only heartbeats. What did it forget in the restart?',
    "A log that ends in an entry from the leader's term matches the leader's, so the follower can apply it up to commitIndex.",
    'Whatever you remember about the last `Replicate` is gone after a restart, but `log.lastTerm` is still there. What does `onHeartbeat` need before it commits?',
  ],
  chapter: 'data-store/07-consistency.md#the-ladder',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const key = context.unique('color');
    // More than once, because a heartbeat can come between the write and the restart.
    for (const value of ['red', 'green', 'blue']) {
      const { node: leader } = await cluster.leader();
      const follower = NODES.find((node) => node !== leader)!;
      await new KeyValues(context).write(leader, key, value);
      await cluster.logsAgree();
      await context.faults.restart(follower);
      await expectEventually(context, follower, key, value);
    }
  },
};
