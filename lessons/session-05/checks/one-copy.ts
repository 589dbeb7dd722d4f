import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { startRecordedClients } from '../../shared/histories.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';
import { strongWorkload } from '../../store/workload.ts';

const CLIENTS = 5;
const KEYS = 3;
const OPERATIONS = 25;

export const check: Check = {
  id: 'one-copy',
  property: 'strong reads and acknowledged writes are linearizable, no matter what happens to the leaders',
  hints: [
    'Draw each operation as a bar from its request to its response. Can you choose a moment in every bar so that the responses fit?',
    'The usual cause is a strong read from a leader that was replaced. Check isReady, and confirm the leadership after the read arrived.',
    "Find the read that doesn't fit, and the node that served it. Was that node's first entry committed, and did a majority accept a heartbeat that left after the read arrived?",
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It catches bugs that no one has thought of. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    let led = await cluster.leader();
    const clients = startRecordedClients(context, NODES, strongWorkload, { clients: CLIENTS, keys: KEYS });
    const replaced = async () => {
      led = await cluster.successorOf(led);
      await clients.more(OPERATIONS);
    };
    await clients.more(OPERATIONS);
    const victim = led.node;
    await context.faults.isolate(victim);
    await replaced();
    await context.faults.heal();
    await clients.more(OPERATIONS);
    led = await cluster.leader();
    const asleep = led.node;
    await context.faults.pause(asleep);
    await replaced();
    await context.faults.resume(asleep);
    led = await cluster.leader();
    const dead = led.node;
    await context.faults.kill(dead);
    await replaced();
    await context.faults.restart(dead);
    await clients.more(OPERATIONS);
    await clients.stop();
    const operations = await clients.expectLinearizable();
    context.fact(
      `${operations} operations from ${CLIENTS} clients, while ${victim} was isolated, ${asleep} paused, and ${dead} killed, looked as if there were one copy`,
    );
  },
};
