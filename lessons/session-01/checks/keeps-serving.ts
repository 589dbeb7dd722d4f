import { type Check, type CheckContext, CLIENT, lookAt } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

/**
 * How long the slow work takes on an idle machine, ms. The check is about order, not speed: all other requests must get
 * their responses first. It doesn't wait for the work after that, so this can be generous.
 */
const BUSY_MS = 3_000;
const SENDS = 6;
/** How many messages node2 tries to send at the same time, without ever getting a response. */
const IN_VAIN = 8;

export const check: Check = {
  id: 'keeps-serving',
  property: 'A node keeps serving everyone else while it waits for something',
  hints: [
    'While one message takes its time, what else can the node do?',
    'Waiting must not block the event loop: await a timer instead of looping or sleeping. And one message must not have to wait for another.',
  ],
  chapter: 'fundamentals/02-message-passing.md#timeouts',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    // These attempts fail at once, so node2 spends the time in its pauses.
    await context.proxy.intercept({
      from: 'node2',
      to: 'node3',
      path: '/message',
      action: 'reset',
      times: 0,
    });
    const busyMs = context.scaleTimeout(BUSY_MS);
    const slow = messages.message('node2', {
      id: context.unique('slow'),
      type: 'slow',
      data: { ms: busyMs },
    });
    const inVain = Array.from({ length: IN_VAIN }, () =>
      messages.send('node2', 'node3', 'echo', 'hello', busyMs),
    );
    const firstToEnd = Promise.race([
      slow.then((response) => {
        context.expectStatus(response, 200, 'the slow message');
        return { what: 'that message', response };
      }),
      Promise.race(inVain).then((response) => {
        messages.expectTimeout(response, busyMs, 'a peer that resets the connection');
        return { what: 'one of those sends', response };
      }),
    ]);
    const began = performance.now();
    const ended = await Promise.race([firstToEnd, echo(context, messages)]);
    context.expect(ended === undefined, () => ({
      expected: `node2 responds to ${SENDS} echoes while one message keeps it busy for ${busyMs} ms and ${IN_VAIN} of its own sends wait for a peer`,
      seen: `the echoes were still waiting when ${ended!.what} ended`,
      impact: 'quick messages to node2 are still waiting when its slow work ends',
      shownBy: [ended!.response, lookAt(CLIENT, 'is still waiting for the echoes')],
    }));
    const tookMs = Math.round(performance.now() - began);
    await messages.requireTraffic('node2', 'node3');
    context.fact(
      `node2 responded to ${SENDS} echoes and ${SENDS} /health requests in ${tookMs} ms, during a message that takes ${busyMs} ms`,
    );
  },
};

/** Lets node2 receive and send a few quick messages, one after another. */
async function echo(context: CheckContext, messages: Messages): Promise<undefined> {
  for (let n = 0; n < SENDS; n++) {
    await messages.deliver('node1', 'node2', 'echo', { n });
    context.expectStatus(await context.node('node2').call('GET', '/health'), 200, 'GET /health at node2');
    if (n % 3 === 0) await messages.deliver('node2', 'node1', 'echo', { n });
  }
}
