import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { timesWords } from '../../shared/count.ts';
import { postAndHangUp } from '../../shared/hang-up.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const SLOW_MS = 500;

export const check: Check = {
  id: 'copy-waits',
  property: 'A copy that arrives while the first message is still being handled waits for the same reply',
  hints: [
    "There's no reply yet to give to the copy. Should it get an error, get nothing, or wait?",
    'Look at receive: remember the promise of the reply (in Python, the task). Every copy can await it.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  live: 'a real sender hangs up',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('in-progress');
    const envelope = { id: context.unique('slow'), type: 'slow', data: { ms: SLOW_MS, mark } };
    const first = messages.message('node2', envelope);
    const begun = async () => (await messages.inbox('node2')).some((entry) => entry.id === envelope.id);
    // Some solutions add a message to the inbox only after handling it, so don't wait for that too long.
    await Promise.race([
      context.eventually('node2 is handling the message', begun),
      context.elapse(SLOW_MS / 4),
    ]);
    const [original, copy] = await Promise.all([first, messages.message('node2', envelope)]);
    context.expectStatus(original, 200, 'the slow message');
    context.expectStatus(copy, 200, 'its copy, sent while the first was being handled,');
    context.expectEqual(copy.body, original.body, 'the response to the copy', { shownBy: [original, copy] });
    await messages.expectHandled('node2', mark, 1, 'a copy arrived while the first was being handled');
    await expectWorkGoesOn(context, messages);
    context.fact(`the copy waited ${Math.round(copy.ms)} ms for the first one's reply`);
  },
};

/** Some frameworks cancel a handler when its client hangs up. */
async function expectWorkGoesOn(context: CheckContext, messages: Messages): Promise<void> {
  const id = context.unique('hung-up');
  const ms = context.scaleTimeout(SLOW_MS);
  const envelope = { id, type: 'slow', from: 'node1', data: { ms } };
  await postAndHangUp(context, 'node2', '/message', { to: 'node2', ...envelope });
  const hints = [
    'The first sender hung up while its message was being handled. What became of that work?',
    'Look at receive: the work must not end with the request that started it. In Python, await the task through asyncio.shield.',
  ] as const;
  const count = async () => (await messages.inbox('node2')).filter((entry) => entry.id === id).length;
  // If the copy came first, it could hide that the work was canceled, by starting it again.
  await context.eventually(
    `node2 handles ${id}, although its sender has hung up`,
    async () => (await count()) > 0,
    {
      seen: () => "its inbox doesn't have it",
      about: { nodes: ['node2'], values: [id] },
      hints,
    },
  );
  const { response, silence } = await context
    .node('node2')
    .try('POST', '/message', { to: 'node2', ...envelope }, { timeoutMs: 10 * ms });
  context.expect(response?.status === 200 && response.body?.reply?.ms === ms, {
    expected: `a copy of ${id} gets the reply, although the first sender has hung up`,
    seen: response ? `${response.status} ${brief(response.body)}` : 'it got no response',
    impact: `a sender gives up on one attempt, and its next one doesn't get the reply`,
    shownBy: [response ?? silence],
    hints,
  });
  const times = await count();
  context.expect(times === 1, {
    expected: `node2 handles ${id} once: the first sender hung up, and then a copy arrived`,
    seen: `its inbox has it ${times} times`,
    impact: `node2 handles the same message ${timesWords(times)}`,
    shownBy: [messages.inboxHas('node2', id, times)],
    about: { nodes: ['node2'], values: [id] },
    conclusive: true,
    hints,
  });
}
