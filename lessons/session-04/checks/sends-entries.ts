import type { Hints } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

const SENDS: Hints = [
  "After the write, which Replicate messages are in the timeline? Do they have every entry, from the leader's first one on?",
  'Begin right after the last entry that the follower has confirmed. `log.termAt` gives you "prevTerm", even for index 0.',
];

export const check = stageCheck({
  id: 'sends-entries',
  property: 'The leader sends its entries to the followers',
  services: NODES,
  ...withElections,
  async run(context) {
    const cluster = new StoreCluster(context);
    await new KeyValues(context).write((await cluster.leader()).node, 'color', 'blue');
    await cluster.logsAgree(NODES, SENDS);
  },
});
