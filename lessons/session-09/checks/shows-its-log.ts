import { RaftPeer } from '../../consensus/peer.ts';
import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'shows-its-log',
  promise: 'A node shows the entries of its log',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const peer = await RaftPeer.meet(context);
    const entries = peer.entries(0, [peer.term, peer.term], 'e');
    await peer.expectAccepted('two entries', peer.end, entries);
    await peer.expectLog(entries, 'after it accepted two entries');
    context.expectEqual(await peer.logAfter(1), entries.slice(1), 'the response to GET /log?from=2');
    const { body } = await context.node(SUBJECT).call('GET', '/log?limit=1');
    context.expectEqual(body, entries.slice(0, 1), 'the response to GET /log?limit=1');
  },
});
