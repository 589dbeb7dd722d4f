import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'shows-its-log',
  property: 'A node shows the entries of its log',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    const peer = await RaftPeer.meet(context);
    const entries = peer.entries(0, [peer.term, peer.term], 'e');
    await peer.expectAccepted('two entries', peer.end, entries);
    await peer.expectLog(entries, 'after it accepted two entries');
    context.expectEqual(await peer.logAfter(1), entries.slice(1), 'the response to GET /log?from=2');
    const { body } = await context.node(NODE_UNDER_TEST).call('GET', '/log?limit=1');
    context.expectEqual(body, entries.slice(0, 1), 'the response to GET /log?limit=1');
  },
});
