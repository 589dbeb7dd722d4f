import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectFields } from '../../store/expect-fields.ts';

export const check = stageCheck({
  id: 'starts-as-a-follower',
  property: 'A new node is a follower with an empty log',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const health = { role: 'follower', term: 0, leader: null, lastLogIndex: 0, commitIndex: 0 };
    await expectFields(context, NODE_UNDER_TEST, 'GET /health', health);
    context.expectEqual(await new StoreCluster(context).log(NODE_UNDER_TEST), [], 'the log of a new node');
  },
});
