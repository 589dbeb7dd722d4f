import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

/**
 * The contract says 10,000, and that's how many messages dsc tries `receive` with. Here, they go through the whole node,
 * which takes longer. If a node forgets too early, it usually does so after 1,000 at the latest.
 */
const OTHERS = 1_100;

export const check: Check = {
  id: 'long-memory',
  property: 'A node still recognizes a late copy after many other messages',
  hints: [
    "A node can't remember everything forever. When does yours start to forget, and what does it forget first?",
    'Look at receive: keep at least the last 10,000 ids. The provided #forgetOldest removes the oldest ones beyond that.',
  ],
  chapter: 'fundamentals/02-message-passing.md#a-finite-memory',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('early');
    const early = { id: context.unique('early'), type: 'add', data: { n: 1, mark } };
    const first = await messages.message('node3', early);
    context.expectStatus(first, 200, 'the first message');
    await messages.flood('node3', OTHERS);
    const copy = await messages.message('node3', early);
    context.expectEqual(
      copy.body,
      first.body,
      `the response to a copy that arrives ${OTHERS} messages later`,
      { shownBy: [first, copy] },
    );
    await messages.expectHandled('node3', mark, 1, `a copy arrived ${OTHERS} messages later`);
    context.fact(`a copy was recognized ${OTHERS} messages later`);
  },
};
