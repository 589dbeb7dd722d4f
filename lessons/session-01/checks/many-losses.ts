import { type Check, type CheckContext, responseOf } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const ADDS = 10;
const LOSS = 0.3;

export const check: Check = {
  id: 'many-losses',
  property: 'On a link that loses a third of all messages, each one still counts once',
  hints: [
    'Retries make sure that it counts at least once. What makes sure that it counts at most once?',
    'You need both halves: sendWithRetry keeps trying with the same id, and receive handles each id once.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: shortTimeouts,
  worthKeeping:
    'lost requests and lost responses have checks of their own. This one shows both halves working together.',
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const before = await messages.counter('node2');
    await context.faults.loss(LOSS, 'node1', 'node2');
    const marks = Array.from({ length: ADDS }, () => context.unique('lossy'));
    const responses = await Promise.all(
      marks.map((mark) =>
        messages.send('node1', 'node2', 'add', { n: 1, mark }, context.scaleTimeout(20_000)),
      ),
    );
    await context.faults.heal();
    await messages.requireTraffic('node1', 'node2');
    for (const [index, response] of responses.entries()) {
      if (response.status === 200)
        await messages.expectHandled('node2', marks[index]!, 1, 'the client was told that it succeeded');
      else context.expectStatus(response, 504, "a send over a bad link that didn't succeed");
    }
    const unknown = responses.filter((response) => response.status !== 200).length;
    if (unknown === ADDS) context.inconclusive('Not a single message got through.', 'Run it again.');
    const grown = (await messages.counter('node2')) - before;
    context.expect(grown >= ADDS - unknown && grown <= ADDS, {
      expected: `node2's counter grows by ${ADDS}${unknown > 0 ? `, less up to ${unknown} of unknown outcome` : ''}`,
      seen: `it grew by ${grown}`,
      impact: `clients add 1 to a counter ${ADDS} times, and it grows by ${grown}`,
      shownBy: [
        responseOf(context.lastRequest('node2', 'POST /message'), `the counter has grown by ${grown}`),
      ],
    });
    const attempts = responses.reduce((sum, response) => sum + (response.body?.attempts ?? 0), 0);
    context.fact(
      `${ADDS} messages took ${attempts} attempts on a link that loses 30%, and each one counted once`,
    );
  },
};
