import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'paused-peer',
  property: 'A message to a peer that is silent for a while is sent again, and counts once',
  hints: [
    'The sender tries again, so the peer wakes up to several copies. How does it know that it has handled one of them?',
    'Look at sendWithRetry: catch NoAnswer, pause, and try again with the same message. And receive must recognize the copies.',
  ],
  chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('paused');
    await context.faults.pause('node2');
    const sending = messages.deliver('node1', 'node2', 'add', { n: 1, mark });
    const hasRetried = async () => (await messages.attemptsAtTheProxy('node1', 'node2', mark)).length >= 2;
    const again = context.eventually('node1 sends to the paused node2 a second time', hasRetried, {
      withinMs: 3_000,
      about: { nodes: ['node1', 'node2'] },
    });
    // If the send fails before the second attempt, report that: it says more than the missing attempt.
    await Promise.race([again, sending]);
    await again;
    await context.faults.resume('node2');
    const { attempts } = await sending;
    context.expect(attempts >= 2, {
      expected: '"attempts" counts every attempt',
      seen: `it says ${attempts}, but the proxy saw at least 2`,
    });
    await messages.expectHandled(
      'node2',
      mark,
      1,
      'its copies waited in the connection and arrived all at once',
    );
    context.fact(`node2 was sent ${attempts} copies while it was paused, and counted the message once`);
  },
};
