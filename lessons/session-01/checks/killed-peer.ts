import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'killed-peer',
  property: 'A killed node that comes back in time still gets the message',
  hints: [
    'A refused connection is a failed attempt like any other.',
    'Look at sendWithRetry: every NoAnswer leads to another attempt, whether it came at once or after a timeout.',
  ],
  chapter: 'fundamentals/02-message-passing.md#retry-with-backoff',
  live: 'a real process is killed and comes back',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('killed');
    await context.faults.kill('node3');
    const sending = messages.deliver('node1', 'node3', 'echo', { mark });
    const hasRetried = async () => (await messages.attemptsAtTheProxy('node1', 'node3', mark)).length >= 2;
    const again = context.eventually('node1 sends to the dead node3 a second time', hasRetried, {
      withinMs: 3_000,
      about: { nodes: ['node1', 'node3'] },
    });
    await Promise.race([again, sending]);
    await again;
    await context.faults.restart('node3');
    const { attempts } = await sending;
    await messages.expectHandled('node3', mark, 1, 'it was dead during the first attempts');
    context.fact(`attempt ${attempts} reached node3, which had been dead during the first ones`);
  },
};
