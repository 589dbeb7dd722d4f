import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const COPIES = 5;

export const check: Check = {
  id: 'failures-are-not-remembered',
  property: "A message that couldn't be handled isn't remembered, so the next one with its id gets a chance",
  hints: [
    'Handling the message failed. Who has to hear about that, and what should the next copy find?',
    'Look at receive: if handling fails, forget the id and pass the error on. An error that nothing catches ends the whole node.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const id = context.unique('failed');
    const mark = context.unique('mark');
    const unknown = { id, type: 'no-such-type', data: { mark } };
    const refusals = await Promise.all(
      Array.from({ length: COPIES }, () => messages.message('node2', unknown)),
    );
    for (const refused of refusals) {
      context.expectStatus(refused, 400, `one of ${COPIES} copies of a message of an unknown type`);
      context.expectEqual(refused.body?.error, 'unknown_type', 'the error', { shownBy: [refused] });
    }
    await messages.expectHandled('node2', mark, 0, 'its type is unknown');
    const fixed = await messages.message('node2', { id, type: 'echo', data: { mark } });
    context.expectStatus(fixed, 200, 'the same id again, now with a type that exists,');
    context.expectEqual(fixed.body?.reply, { mark }, 'the reply');
    await expectPassedOn(context, 'no-such-type', mark, 400, 'unknown_type');
    // Many HTTP libraries treat this status as a reason to try again.
    const limited = context.unique('limited');
    context.proxy.respondAs('node2', () => ({ status: 429, body: {} }));
    await context.proxy.intercept({
      from: 'node1',
      to: 'node2',
      contains: limited,
      action: 'fake-peer',
      times: 0,
    });
    await expectPassedOn(context, 'echo', limited, 429, 'refused');
    context.fact(
      'an id that had failed was handled the second time, and the sender was told about a refusal',
    );
  },
};

/** node2 refuses this message, and node1 has to tell its client. */
async function expectPassedOn(
  context: CheckContext,
  type: string,
  mark: string,
  status: number,
  error: string,
): Promise<void> {
  const messages = new Messages(context);
  const response = await messages.send('node1', 'node2', type, { mark });
  await messages.requireTraffic('node1', 'node2');
  context.expect(response.status === status && response.body?.error === error, {
    expected: `node2 refuses a message with a ${status}, so POST /send at node1 gets a ${status} ${error}`,
    seen: `${response.status} ${JSON.stringify(response.body)}`,
    about: { values: [mark] },
    hints: [
      'The peer said no. Would the same message get another response if you sent it again?',
      'Look at sendWithRetry: only NoAnswer leads to another attempt. Any 4xx is final, and goes on to the client.',
    ],
  });
}
