import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { brisk, NODES } from '../settings.ts';

const COPIES = 5;

export const check: Check = {
  id: 'failures-are-not-remembered',
  promise: "A message that couldn't be handled isn't remembered, so the next one with its id gets a chance",
  hints: [
    'Handling the message failed. Who has to hear about that, and what should the next copy find?',
    'Look at receive: if handling fails, forget the id and pass the error on. An error that nothing catches ends the whole node.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: brisk,
  async run(trial: Trial) {
    const messages = new Messages(trial);
    const id = trial.unique('failed');
    const mark = trial.unique('mark');
    const unknown = { id, type: 'no-such-type', data: { mark } };
    const refusals = await Promise.all(
      Array.from({ length: COPIES }, () => messages.message('node2', unknown)),
    );
    for (const refused of refusals) {
      trial.expectStatus(refused, 400, `one of ${COPIES} copies of a message of an unknown type`);
      trial.expectEqual(refused.body?.error, 'unknown_type', 'the error');
    }
    await messages.expectHandled('node2', mark, 0, 'its type is unknown');
    const fixed = await messages.message('node2', { id, type: 'echo', data: { mark } });
    trial.expectStatus(fixed, 200, 'the same id again, now with a type that exists');
    trial.expectEqual(fixed.body?.reply, { mark }, 'the reply');
    const sent = await messages.send('node1', 'node2', 'no-such-type', { mark }, 2_000);
    trial.expect(sent.status >= 400 && sent.status < 500, {
      expected: 'POST /send of an unknown type gets a 4xx, because the peer said that nothing happened',
      seen: `${sent.status} ${JSON.stringify(sent.body)}`,
    });
    trial.fact('an id that had failed was handled the second time, and the sender was told about a refusal');
  },
};
