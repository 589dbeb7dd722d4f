import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../../shared/polite-end.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'stops-politely',
  property: 'After a SIGTERM, the leader exits cleanly within 2 s',
  hints: [
    'What does a node have to finish before it can exit?',
    'The provided program lets requests finish and closes the log. What in your code could hold it up?',
    'The plumbing lets requests finish, calls `stop`, and closes the journal. After that, no timer of yours may change the term or the log.',
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: NODES,
  // No `timeLimits`: with longer timeouts, a correct node could miss the 2 s deadline.
  settings: withElections.settings,
  worthKeeping:
    'The code that stops a node is given; the check shows learners whether their own code holds it up.',
  async run(context: CheckContext) {
    const { node } = await new StoreCluster(context).leader();
    const ms = await expectPoliteEnd(context, node);
    context.fact(`exited ${ms} ms after the SIGTERM`);
  },
};
