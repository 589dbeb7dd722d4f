import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const ADDS = 5;

export const check: Check = {
  id: 'adds-up',
  property: 'Messages are handled once each, in the order they arrive',
  hints: [
    'Five messages were sent, one after the other. Is one missing, was one handled twice, or are they in the wrong order?',
    'Look at receive: every message with a new id is handled right away. GET /inbox lists them in that order, the oldest first.',
  ],
  chapter: 'fundamentals/02-message-passing.md#one-id-for-all-attempts',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('add');
    const counters: number[] = [];
    const ids = new Set<string>();
    for (let n = 1; n <= ADDS; n++) {
      const { id, reply } = await messages.deliver('node1', 'node3', 'add', { n, mark });
      counters.push(reply?.counter);
      ids.add(id);
    }
    context.expect(ids.size === ADDS, {
      expected: `${ADDS} sends have ${ADDS} different ids`,
      seen: `${ids.size} different ids: ${[...ids].join(', ')}`,
      about: { values: [...ids] },
    });
    const steps = counters.slice(1).map((counter, index) => counter - counters[index]!);
    context.expectEqual(steps, [2, 3, 4, 5], `what adding 2, 3, 4, and 5 added to node3's counter`);
    const order = (await messages.inbox('node3')).filter((entry) => entry.data?.mark === mark);
    context.expectEqual(
      order.map((entry) => entry.data.n),
      [1, 2, 3, 4, 5],
      "the order in node3's inbox",
    );
    context.fact(`node3's counter went ${counters.join(', ')}`);
  },
};
