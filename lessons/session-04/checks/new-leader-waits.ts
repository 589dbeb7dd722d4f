import type { CheckContext } from '../../../src/verify/authoring.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';
import { UNAVAILABLE } from '../../shared/repeat-until.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Followers } from '../../store/followers.ts';
import { KeyValues, pathOf } from '../../store/key-values.ts';
import { without } from '../../store/nodes.ts';
import { StorePeer } from '../../store/peer.ts';
import { campaigning } from '../../store/settings.ts';

/** How long a read gets to return too early on an idle machine, ms. */
const WAITS_MS = 300;
/** How many entries the previous leader left. The proxy has to be able to record them in one message. */
const LEFT = 12;

export const check = stageCheck({
  id: 'new-leader-waits',
  property: 'A new leader answers no reads until its own first entry is committed',
  hints: [
    "The previous leader's last write is in this node's log, but not yet among its values. When does the node know that it's committed?",
    "Remember the index of the leader's first entry. Every read waits until that's committed, even a read of a key that seems to be missing.",
  ],
  services: [NODE_UNDER_TEST],
  ...campaigning,
  async run(context: CheckContext) {
    const peer = await StorePeer.meet(context);
    const term = peer.term + 100;
    const left = peer.entries(0, Array<number>(LEFT).fill(term), context.unique('left'));
    await peer.expectAccepted('its first entries', EMPTY_LOG, left, { term, leaderCommit: LEFT - 1 });
    const entry = left.at(-1)!;
    const followers = await Followers.play(context, without(NODE_UNDER_TEST));
    const released = Promise.withResolvers<void>();
    for (const to of followers.names)
      followers.handle({ to, data: { prevIndex: 0, prevTerm: 0, entries: left } });
    let isSentAgain = false;
    followers.onReplicate = (message) => {
      isSentAgain ||= message.data.entries[0]?.index === 1;
      return released.promise.then(() => followers.handle(message));
    };
    await followers.leads(term);
    const timeoutMs = context.scaleTimeout(WAITS_MS);
    const { response } = await context
      .node(NODE_UNDER_TEST)
      .try('GET', pathOf(entry.key!), undefined, { timeoutMs });
    if (response)
      context.expectStatus(
        response,
        UNAVAILABLE,
        `a read at ${NODE_UNDER_TEST}, whose first entry no follower has confirmed,`,
      );
    released.resolve();
    await new KeyValues(context).expectValue(
      NODE_UNDER_TEST,
      entry.key!,
      entry.value,
      'the previous leader wrote it',
    );
    context.expect(!isSentAgain, {
      expected: `a new leader begins at the end of its log, so followers that have all ${LEFT} old entries don't get them again`,
      seen: `${NODE_UNDER_TEST} sent a Replicate that begins with entry 1`,
      about: { nodes: [NODE_UNDER_TEST], fields: { type: 'Replicate', prevIndex: 0 } },
      hints: [
        'A log can have a million entries, and most followers have nearly all of them. Where should a new leader begin?',
        'Begin with your own first entry, and go back only if the follower refuses it.',
      ],
    });
  },
});
