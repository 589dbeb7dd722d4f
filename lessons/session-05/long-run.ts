import type { LongRun } from '../../src/verify/authoring.ts';
import { expectKeepsServing, LONG_RUN_SETTINGS } from '../shared/keeps-serving.ts';
import { StoreCluster } from '../store/cluster.ts';
import { type Ack, LEVELS, type Level } from '../store/key-values.ts';
import { SessionClient } from '../store/session-client.ts';

export const longRun: LongRun = {
  settings: LONG_RUN_SETTINGS,
  async run(context) {
    const cluster = new StoreCluster(context);
    // It has the token of its last response, so some session reads have to wait.
    const client = new SessionClient(context);
    await client.write((await cluster.leader()).node, 'color', 'blue');
    const reads = (level: Level) => ({
      name: `${level} reads`,
      send: (node: string) => client.get(node, 'color', { level }),
    });
    const writes = (ack: Ack) => ({
      name: `writes with ack=${ack}`,
      send: (node: string) => writer(ack).put(node, context.unique('key'), 1, { ack }),
    });
    // A write with ack=one can be lost, and then no node could serve a read with its token.
    const writer = (ack: Ack) => (ack === 'one' ? new SessionClient(context) : client);
    await expectKeepsServing(context, cluster, [
      writes('one'),
      writes('majority'),
      { ...writes('all'), needs: 'all' },
      ...LEVELS.filter((level) => level !== 'eventual').map(reads),
    ]);
  },
};
