import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { expectOwnRound } from '../../store/own-round.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'quorum-asks-first',
  property: 'quorum: every read asks a majority, even at the leader, and even for a missing key',
  hints: [
    'Another leader could have written this key just before the read arrived. Which responses would show that?',
    'Count only responses to messages that left after the read arrived, whatever this node has for the key.',
  ],
  services: NODES,
  ...withElections,
  async run(context) {
    const { node } = await new StoreCluster(context).leader();
    await expectOwnRound(context, node, 'quorum');
  },
});
