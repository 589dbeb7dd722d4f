import type { CheckContext } from '../../../src/verify/authoring.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { BEGINNING } from '../../shared/position.ts';
import { UNAVAILABLE } from '../../shared/repeat-until.ts';
import { step } from '../../shared/stages.ts';
import { Followers } from '../../store/followers.ts';
import { KeyValues, pathOf } from '../../store/key-values.ts';
import { without } from '../../store/nodes.ts';
import { StorePeer } from '../../store/peer.ts';
import { campaigning } from '../../store/settings.ts';

/** How long a read gets to return too early on an idle machine, ms. */
const WAITS_MS = 300;

export const check = step({
  id: 'new-leader-waits',
  promise: 'A new leader answers no reads until its own first entry is committed',
  services: [SUBJECT],
  ...campaigning,
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const term = peer.term + 100;
    const [entry] = peer.entries(0, [term], context.unique('left'));
    await peer.expectAccepted('its first entry', BEGINNING, [entry], { term });
    const followers = await Followers.play(context, without(SUBJECT));
    const released = Promise.withResolvers<void>();
    followers.onReplicate = (message) => released.promise.then(() => followers.handle(message));
    await followers.leads(term);
    const timeoutMs = context.scaleTimeout(WAITS_MS);
    const { response } = await context.node(SUBJECT).try('GET', pathOf(entry.key!), undefined, { timeoutMs });
    if (response)
      context.expectStatus(
        response,
        UNAVAILABLE,
        `a read at ${SUBJECT}, whose first entry no follower has confirmed,`,
      );
    released.resolve();
    await new KeyValues(context).expectValue(
      SUBJECT,
      entry.key!,
      entry.value,
      'the previous leader wrote it',
    );
  },
});
