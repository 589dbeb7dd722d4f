import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { expectFields } from '../../store/expect-fields.ts';

export const check = step({
  id: 'starts-as-a-follower',
  promise: 'A new node is a follower with an empty log',
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    const health = { role: 'follower', term: 0, leader: null, lastLogIndex: 0, commitIndex: 0 };
    await expectFields(context, SUBJECT, 'GET /health', health);
    context.expectEqual(await new StoreCluster(context).log(SUBJECT), [], 'the log of a new node');
  },
});
