import type { Check, Trial } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { brisk, NODES } from '../settings.ts';

const SLOW_MS = 500;

export const check: Check = {
  id: 'copy-waits',
  promise: 'A copy that arrives while the first message is still being handled waits for the same reply',
  hints: [
    "There's no reply yet to give to the copy. Should it get an error, get nothing, or wait?",
    'Look at receive: remember the promise of the reply (in Python, the task). Every copy can await it.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: brisk,
  async run(trial: Trial) {
    const messages = new Messages(trial);
    const mark = trial.unique('in-progress');
    const envelope = { id: trial.unique('slow'), type: 'slow', data: { ms: SLOW_MS, mark } };
    const first = messages.message('node2', envelope);
    const begun = async () => (await messages.inbox('node2')).some((entry) => entry.id === envelope.id);
    // Some solutions add a message to the inbox only after handling it, so don't wait for that too long.
    await Promise.race([trial.eventually('node2 is handling the message', begun), trial.elapse(SLOW_MS / 4)]);
    const [original, copy] = await Promise.all([first, messages.message('node2', envelope)]);
    trial.expectStatus(original, 200, 'the slow message');
    trial.expectStatus(copy, 200, 'its copy, sent while the first was being handled');
    trial.expectEqual(copy.body, original.body, 'the response to the copy');
    await messages.expectHandled('node2', mark, 1, 'a copy arrived while the first was being handled');
    trial.fact(`the copy waited ${Math.round(copy.ms)} ms for the first one's reply`);
  },
};
