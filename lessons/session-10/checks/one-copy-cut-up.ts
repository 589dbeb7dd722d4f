import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../consensus/settings.ts';
import { everyKindOfRequest } from '../../consensus/workload.ts';
import { Cluster } from '../../shared/cluster.ts';
import { startRecordedClients } from '../../shared/histories.ts';

const CLIENTS = 5;
const KEYS = 4;
const OPERATIONS = 12;
/**
 * How many operations to wait for during a fault. Few succeed if a leader gets no responses and keeps asking
 * for votes.
 */
const FEW_OPERATIONS = 6;
const WITHIN_MS = 8 * ELECTION_MAX_MS;
const LOSS = 0.1;

export const check: Check = {
  id: 'one-copy-cut-up',
  property:
    'The store behaves like a single copy, even when links are cut in one or both directions and messages get lost',
  hints: [
    'Draw each operation as a bar from its request to its response. Can you choose a moment in every bar so that the responses fit?',
    "Which node sent the response that doesn't fit, and what couldn't it know? The narrower checks before this one name the usual bugs.",
  ],
  chapter: 'consensus/15-consensus-system.md#checking-linearizability',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It catches bugs that no one has thought of. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new Cluster(context, NODES);
    const clients = startRecordedClients(context, NODES, everyKindOfRequest(), {
      clients: CLIENTS,
      keys: KEYS,
    });
    const faults: string[] = [];
    /** @param fault what happens to the leader's links. Afterward, the network is healed. */
    const during = async (what: string, fault: (leader: string, others: string[]) => Promise<unknown>) => {
      const { node } = await cluster.leader({ withinMs: WITHIN_MS });
      await clients.more(OPERATIONS);
      await fault(node, without(node));
      faults.push(what);
      await clients.more(FEW_OPERATIONS);
      await context.faults.heal();
    };
    await during('the leader was isolated', (leader) => context.faults.isolate(leader));
    await during('a follower was isolated', (_, [follower]) => context.faults.isolate(follower!));
    await during("the leader didn't hear a follower", (leader, [follower]) =>
      context.faults.cut(follower!, leader),
    );
    // The leader's commands arrive, and another leader may commit them, but the old one doesn't hear about
    // that.
    await during('the leader heard no other node', (leader, others) =>
      Promise.all(others.map((follower) => context.faults.cut(follower, leader))),
    );
    await during('many messages were lost', async () => {
      for (const node of NODES) await context.faults.loss(LOSS, node);
    });
    await clients.more(OPERATIONS);
    await clients.stop();
    const operations = await clients.expectLinearizable();
    context.fact(
      `${operations} operations from ${CLIENTS} clients looked as if there were one copy, while ${faults.join(', ')}`,
    );
  },
};
