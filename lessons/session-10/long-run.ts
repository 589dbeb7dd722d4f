import type { LongRun } from '../../src/verify/authoring.ts';
import { RaftCluster } from '../consensus/cluster.ts';
import { KeyValues } from '../consensus/key-values.ts';
import { expectKeepsServing, LONG_RUN_SETTINGS } from '../shared/keeps-serving.ts';

export const longRun: LongRun = {
  settings: LONG_RUN_SETTINGS,
  async run(context) {
    const cluster = new RaftCluster(context);
    const store = new KeyValues(context);
    await store.write((await cluster.leader()).node, 'color', 'blue');
    await expectKeepsServing(context, cluster, [
      { name: 'reads', send: (node) => store.get(node, 'color') },
      { name: 'writes', send: (node) => store.put(node, context.unique('key'), 1) },
    ]);
  },
};
