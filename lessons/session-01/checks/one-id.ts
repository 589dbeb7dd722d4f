import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const LOST = 2;

export const check: Check = {
  id: 'one-id',
  property: 'A lost request is sent again with the same id, and no two sends share one',
  hints: [
    'The first attempts get no response. Does your node try again, and does every attempt have the same id?',
    'Look at sendWithRetry: create the message once, before the loop, and send that same message in every attempt.',
  ],
  chapter: 'fundamentals/02-message-passing.md#one-id-for-all-attempts',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const sends = await Promise.all(
      ['node2', 'node3'].map(async (to) => {
        const mark = context.unique('one-id');
        const interceptor = await context.proxy.intercept({
          from: 'node1',
          to,
          contains: mark,
          action: 'lose-request',
          times: LOST,
        });
        const { id, attempts, step } = await messages.deliver('node1', to, 'add', { n: 1, mark });
        const atTheProxy = (await messages.attemptsAtTheProxy('node1', to, mark)).map(
          (attempt) => attempt.id,
        );
        if ((await interceptor.caught()).length < LOST) await messages.requireTraffic('node1', to);
        context.expect(new Set(atTheProxy).size === 1 && atTheProxy[0] === id, {
          expected: `all attempts of one send have the id that the client gets (${id})`,
          seen: `${atTheProxy.length} attempts had ${new Set(atTheProxy).size} different ids`,
          about: { values: atTheProxy },
          shownBy: [step],
          evidence: atTheProxy.map((each, index) => `attempt ${index + 1}: id ${each}`),
        });
        context.expect(attempts > LOST, {
          expected: `with ${LOST} requests lost, "attempts" is at least ${LOST + 1}`,
          seen: String(attempts),
          shownBy: [step],
        });
        return { id, step };
      }),
    );
    const sendSame = () => messages.deliver('node1', 'node2', 'echo', 'the same');
    sends.push(await sendSame(), await sendSame());
    await context.faults.restart('node1');
    sends.push(await sendSame());
    const [first, second] =
      [...Map.groupBy(sends, ({ id }) => id).values()].find(({ length }) => length > 1) ?? [];
    const repeated = first?.id;
    context.expect(repeated === undefined, {
      expected: 'each send has a new id, even with the same content, or after a restart',
      seen: `node1 used ${repeated} twice`,
      impact: 'node1 gives two messages the same id',
      shownBy: [first?.step, second?.step],
      about: { values: [repeated] },
      conclusive: true,
      hints: [
        'Two different sends have the same id. What does the receiver do with the second one?',
        'Give each send a random id. A counter starts over after a restart, and two messages can have the same content.',
      ],
    });
    context.fact(`with ${LOST} requests lost per send, every attempt had the id of its send`);
  },
};
