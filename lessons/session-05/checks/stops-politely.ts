import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../../shared/polite-end.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES, without } from '../../store/nodes.ts';
import { SessionClient } from '../../store/session-client.ts';
import { withElections } from '../../store/settings.ts';

export const check: Check = {
  id: 'stops-politely',
  property:
    'After a SIGTERM, a node exits within 2 s, even if reads are waiting for something that never comes',
  hints: [
    'A client is waiting at a node that has to stop. How long can the client hold it up?',
    "Every wait has a limit: SESSION_WAIT_MS, REQUEST_TIMEOUT_MS. Don't wait in a loop of your own.",
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: NODES,
  // No `timeLimits`: with longer timeouts, a correct node could miss the 2 s deadline.
  settings: withElections.settings,
  worthKeeping:
    'The code that stops a node is given; the check shows learners whether their own code holds it up.',
  async run(context: CheckContext) {
    const { node: leader } = await new StoreCluster(context).leader();
    const node = without(leader)[0]!;
    const client = new SessionClient(context, '999999999');
    const waiting = client.get(node, 'any', { level: 'session' }).catch(() => undefined);
    const ms = await expectPoliteEnd(context, node);
    await waiting;
    context.fact(`exited ${ms} ms after the SIGTERM, with a read still waiting`);
  },
};
