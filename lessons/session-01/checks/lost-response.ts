import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { parseJson } from '../../shared/parse-json.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'lost-response',
  property: 'If only the response gets lost, the retry gets the same reply, and nothing happens twice',
  hints: [
    "The work is done, but the sender doesn't know that. What should the second copy get?",
    "Look at receive: remember the reply under the message's id, and look there before you handle a message.",
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const mark = context.unique('lost-response');
    const interceptor = await context.proxy.intercept({
      from: 'node1',
      to: 'node2',
      contains: mark,
      action: 'lose-response',
      times: 2,
    });
    const { reply, attempts } = await messages.deliver('node1', 'node2', 'add', { n: 1, mark });
    const lost = await interceptor.caught();
    if (lost.length === 0) await messages.requireTraffic('node1', 'node2');
    await messages.expectHandled(
      'node2',
      mark,
      1,
      `${lost.length} of the responses were lost on the way back`,
    );
    const first = parseJson(lost[0]?.response);
    context.expectEqual(
      reply,
      first?.reply,
      'the reply to the last copy, compared with the lost reply to the first,',
    );
    context.fact(`${lost.length} responses were lost; attempt ${attempts} got the reply to the first one`);
  },
};
