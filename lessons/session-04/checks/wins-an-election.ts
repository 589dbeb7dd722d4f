import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'wins-an-election',
  property: 'A node that hears from no leader runs for election, and wins',
  hints: [
    'No message tells a node to run for election. Which timer does, and does it run from the moment that the node starts?',
    'When the timer fires, enter the next term, vote for yourself, and ask all peers at once.',
  ],
  services: NODES,
  ...withElections,
  async run(context) {
    const cluster = new StoreCluster(context);
    await context.eventually('some node has the role "leader" in its health', async () => {
      const all = await Promise.all(NODES.map((node) => cluster.health(node)));
      return all.some((health) => health?.role === 'leader');
    });
  },
});
