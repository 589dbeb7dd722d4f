import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { withEachNodeDown } from '../../shared/each-node-down.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { NODES } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';
import { longRun } from '../long-run.ts';

export const check: Check = {
  id: 'any-node-can-fail',
  property: 'Whichever node is down, every level works at each of the others',
  hints: [
    'One of three nodes is dead. Does this level need that node, or is the request still sent there?',
    'Only ack=all needs all nodes. For everything else, the leader and one other node are enough.',
  ],
  chapter: 'data-store/07-consistency.md#ask-a-majority',
  services: NODES,
  ...withElections,
  longRun,
  run(context: CheckContext) {
    const requests = async (node: string, when: string) => {
      const client = new SessionClient(context);
      const key = context.unique('any');
      await client.write(node, key, 'first', { ack: 'one' });
      await client.write(node, key, when, { ack: 'majority' });
      for (const level of ['strong', 'quorum', 'session'] as const)
        await client.expectValue(node, key, when, when, { level });
      await expectEventually(context, node, key, when);
    };
    return withEachNodeDown(context, requests, new StoreCluster(context));
  },
};
