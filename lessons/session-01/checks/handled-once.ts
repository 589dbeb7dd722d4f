import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const COPIES = 20;
const ADDS = 5;

export const check: Check = {
  id: 'handled-once',
  property:
    'A message is handled once, no matter how many copies arrive, even all at once, and all copies get the same response',
  hints: [
    'Can two copies both look the id up before either one has remembered it?',
    'Look at receive: there must be no await between looking an id up and remembering it. Remember the promise of the reply (in Python, the task).',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    for (const [type, data] of [
      ['add', { n: 1 }],
      ['slow', { ms: 50 }],
      // A reply that's easily mistaken for no reply.
      ['echo', 0],
    ] as const) {
      const id = context.unique('copied');
      const envelope = { id, type, data };
      const responses = await Promise.all(
        Array.from({ length: COPIES }, () => messages.message('node2', envelope)),
      );
      for (const response of responses) context.expectStatus(response, 200, `a copy of the message ${id}`);
      await messages.expectHandled('node2', id, 1, `${COPIES} copies arrived at the same time`);
      // What the node remembers must not change along with its counter.
      await messages.message('node2', { id: context.unique('other'), type: 'add', data: { n: 1 } });
      const late = await messages.message('node2', envelope);
      for (const message of [...responses, late]) {
        context.expectEqual(
          message.body,
          responses[0]!.body,
          'the response to a copy, compared with the first one,',
          { shownBy: [responses[0], message] },
        );
      }
      context.expectEqual(
        { id: late.body?.id, from: late.body?.from },
        { id, from: 'node2' },
        'id and from in the response',
      );
      await messages.expectHandled('node2', id, 1, 'another copy arrived later');
    }
    await context.proxy.intercept({
      from: 'node1',
      to: 'node3',
      path: '/message',
      action: 'duplicate',
      times: 0,
    });
    const mark = context.unique('doubled');
    for (let n = 0; n < ADDS; n++) await messages.deliver('node1', 'node3', 'add', { n: 1, mark });
    await messages.requireTraffic('node1', 'node3');
    await messages.expectHandled(
      'node3',
      mark,
      ADDS,
      `${ADDS} messages were sent, and the network delivered each of them twice`,
    );
    context.fact(
      `${COPIES} simultaneous copies were handled once; ${ADDS} adds, each delivered twice, counted ${ADDS}`,
    );
  },
};
