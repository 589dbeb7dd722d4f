import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'logs-a-write',
  property: 'The leader begins its log with an empty entry, and adds each write',
  services: NODES,
  ...withElections,
  async run(context) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const { node } = await cluster.leader();
    const { version } = await store.write(node, 'color', 'blue');
    const log = await cluster.log(node);
    context.expectEqual(log[0]?.key, null, `"key" in the first entry of ${node}'s log`);
    const { key, value, deleted } = log[version - 1] ?? {};
    context.expectEqual(
      { key, value, deleted },
      { key: 'color', value: 'blue', deleted: false },
      `entry ${version} of ${node}'s log`,
    );
    await store.expectValue(node, 'color', 'blue', 'written there');
  },
});
