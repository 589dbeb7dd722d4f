import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { StorePeer } from '../../store/peer.ts';

export const check = stageCheck({
  id: 'tells-its-last-index',
  property: 'A node tells a peer where its log ends',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await StorePeer.meet(context);
    const { term, end } = peer;
    await peer.expectAccepted('two entries', end, peer.entries(end.index, [term, term], 'color'));
    const { data } = await new StoreCluster(context).send({
      type: 'LastLogIndex',
      term,
      from: 'node2',
      to: NODE_UNDER_TEST,
      data: {},
    });
    context.expectEqual(data.lastLogIndex, end.index + 2, `"lastLogIndex" in node1's response`);
  },
});
