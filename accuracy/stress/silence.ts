/** After a fault, all replicas converge, and every kind of read works, without another write. */
import type { CheckContext } from '../../src/verify/check.ts';
import type { Attack } from './attack.ts';
import { type Client, expectEverywhere, SYSTEMS } from './systems.ts';

/** Longer than a lease and its backoff, an election, and a round of anti-entropy. */
const SILENCE_MS = 8_000;

const FAULTS: Record<
  string,
  (context: CheckContext, client: Client, write: () => Promise<void>) => Promise<void>
> = {
  async 'a node restarts right after a write'(context, { spare }, write) {
    await write();
    // Long enough for the write to reach every node, but usually not for the next heartbeat.
    await context.elapse(10);
    await context.faults.restart(spare);
  },
  async 'the node that took a write restarts'({ faults }, { node }, write) {
    await write();
    await faults.restart(node);
  },
  async 'all nodes restart'({ faults, services }, _client, write) {
    await write();
    for (const node of services) await faults.kill(node);
    for (const node of services) await faults.restart(node);
  },
  async 'an isolated node misses a write'(context, { spare }, write) {
    await context.faults.isolate(spare);
    await write();
    await context.elapse(2_000);
    await context.faults.heal();
  },
};

export const SILENCE: Attack[] = SYSTEMS.flatMap((system) =>
  Object.entries(FAULTS).map(([fault, play]) => ({
    system,
    name: `silence after ${fault}`,
    async run(context: CheckContext) {
      const client = await system.connect(context);
      await play(context, client, () => client.write('last', 'word'));
      await context.elapse(SILENCE_MS);
      await expectEverywhere(context, client, 'last', 'word');
    },
  })),
);
