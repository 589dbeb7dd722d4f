import type { CheckContext } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { UNAVAILABLE } from '../../shared/repeat-until.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Followers } from '../../store/followers.ts';
import { KeyValues } from '../../store/key-values.ts';
import { without } from '../../store/nodes.ts';
import { campaigning } from '../../store/settings.ts';

/** How long node1 gets to act on a request or a response on an idle machine, ms. */
const MOMENT_MS = 200;

export const check = stageCheck({
  id: 'refusals-confirm-nothing',
  property: "strong: a leader whose heartbeats are refused doesn't serve the read",
  hints: [
    'Both followers responded to the heartbeats for this read. What did they say?',
    'Count only the nodes that accept the heartbeat. A refusal from a later term means that another node might lead.',
  ],
  services: [NODE_UNDER_TEST],
  ...campaigning,
  async run(context: CheckContext) {
    const followers = await Followers.play(context, without(NODE_UNDER_TEST));
    await followers.leads();
    await new KeyValues(context).write(NODE_UNDER_TEST, 'color', 'blue');
    // The refusals are held back, so that node1 still leads when the read arrives.
    const released = Promise.withResolvers<void>();
    followers.refuseAll(released.promise);
    const momentMs = context.scaleTimeout(MOMENT_MS);
    const [{ response }] = await Promise.all([
      context
        .node(NODE_UNDER_TEST)
        .try('GET', '/color?consistency=strong', undefined, { timeoutMs: 2 * momentMs }),
      context.elapse(momentMs).then(released.resolve),
    ]);
    const what = `a strong read at ${NODE_UNDER_TEST}, whose followers are in a later term,`;
    if (response) context.expectStatus(response, UNAVAILABLE, what);
  },
});
