import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

/**
 * The deadline on an idle machine, ms. Code that waits for the deadline always takes this long, and nothing
 * else does three times in a row.
 */
const DEADLINE_MS = 1_000;
/** Even the first pause is longer than the deadline. So is an attempt's time limit, so that a slow node gets to send. */
const LONG_PAUSES = { ATTEMPT_TIMEOUT_MS: '60000', BACKOFF_BASE_MS: '60000', BACKOFF_MAX_MS: '60000' };
const TRIES = 3;

export const check: Check = {
  id: 'no-pointless-pause',
  property: "If there's no time left for another attempt, the client is told at once, not at the deadline",
  hints: [
    'What can still happen between the last attempt and the deadline?',
    'Look at sendWithRetry: if the next pause would go past the deadline, throw DeadlinePassed instead of starting a shorter pause.',
  ],
  chapter: 'fundamentals/02-message-passing.md#deadlines',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    await context.faults.restart('node1', { settings: LONG_PAUSES });
    // Some HTTP clients are slow to send their first request.
    await messages.deliver('node1', 'node2', 'echo', 0);
    // A connection that's reset fails the attempt at once, so only a pause can take time.
    await context.proxy.intercept({
      from: 'node1',
      to: 'node2',
      path: '/message',
      action: 'reset',
      times: 0,
    });
    const deadlineMs = context.scaleTimeout(DEADLINE_MS);
    const times: number[] = [];
    do {
      const response = await messages.send('node1', 'node2', 'echo', 1, deadlineMs);
      if (response.status === 200) await messages.requireTraffic('node1', 'node2');
      context.expectStatus(response, 504, 'POST /send to a peer that resets the connection');
      times.push(Math.round(response.ms));
    } while (times.at(-1)! >= deadlineMs / 2 && times.length < TRIES);
    const last = times.at(-1)!;
    context.expect(last < deadlineMs / 2, {
      expected: `the attempt fails at once, and the next pause would take at least 30 s, so the 504 comes long before the deadline of ${deadlineMs} ms`,
      seen: `${TRIES} times in a row, it came late: after ${times.join(', ')} ms`,
    });
    context.fact(
      `with ${deadlineMs} ms to go and no time for another attempt, the 504 came after ${last} ms`,
    );
  },
};
