import type { Check } from '../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../shared/polite-end.ts';
import { RaftCluster } from './cluster.ts';
import { NODES } from './nodes.ts';
import { withElections } from './settings.ts';

/** Sessions 8 to 10 share this check. */
export const leaderStopsPolitely: Check = {
  id: 'stops-politely',
  property: 'After a SIGTERM, the leader exits cleanly within 2 s',
  hints: [
    'What does a node have to finish before it can exit?',
    'The provided program lets requests finish and closes its files. What in your code could hold it up?',
    'The plumbing lets requests finish and closes its files. Does your code start a timer or a thread of its own?',
  ],
  chapter: 'promises/every-node.md#stopping',
  services: NODES,
  // No `timeLimits`: with longer timeouts, a correct node could miss the 2 s deadline.
  settings: withElections.settings,
  live: 'a real process gets a real signal',
  worthKeeping:
    'The code that stops a node is provided; the check shows learners whether their own code holds it up.',
  async run(context) {
    const { node } = await new RaftCluster(context).leader();
    context.fact(`exited ${await expectPoliteEnd(context, node)} ms after the SIGTERM`);
  },
};
