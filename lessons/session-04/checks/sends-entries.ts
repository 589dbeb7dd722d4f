import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'sends-entries',
  property: 'The leader sends its entries to the followers',
  services: NODES,
  ...withElections,
  async run(context) {
    const cluster = new StoreCluster(context);
    await new KeyValues(context).write((await cluster.leader()).node, 'color', 'blue');
    await cluster.logsAgree();
  },
});
