import { type Check, type CheckContext, requestOf } from '../../../src/verify/authoring.ts';
import { parseJson } from '../../shared/parse-json.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'echo-comes-back',
  property: 'A message reaches its peer, and the reply comes back',
  hints: [
    'Nothing goes wrong here yet: one attempt, one reply. Does your code return what the peer replied?',
    'Look at sendWithRetry: call attempt(message, timeout) and return its reply together with the number of attempts.',
  ],
  chapter: 'fundamentals/02-message-passing.md#request-and-reply',
  live: 'messages go over real sockets',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    for (const from of NODES) {
      for (const to of NODES.filter((other) => other !== from)) {
        const data = {
          mark: context.unique('echo'),
          text: 'grüß dich, 世界',
          list: [1, null, { deep: true }],
        };
        const { id, reply, attempts } = await messages.deliver(from, to, 'echo', data);
        context.expectEqual(reply, data, `the reply that ${from} got from ${to}`);
        context.expect(typeof id === 'string' && id !== '' && Number.isInteger(attempts) && attempts >= 1, {
          expected: 'POST /send returns {"id","reply","attempts"}',
          seen: JSON.stringify({ id, reply, attempts }),
        });
        const entry = (await messages.inbox(to)).find((each) => each.id === id);
        context.expect(entry !== undefined, {
          expected: `the inbox of ${to} has the message ${id} that ${from} sent`,
          seen: "it doesn't",
          about: { nodes: [from, to], values: [id] },
        });
        const { receivedAt, type, from: sender, data: content } = entry!;
        const received = { type, from: sender, data: content };
        context.expectEqual(received, { type: 'echo', from, data }, `the entry in ${to}'s inbox`);
        context.expect(typeof receivedAt === 'number', {
          expected: '"receivedAt" is a number of milliseconds',
          seen: JSON.stringify(receivedAt),
        });
      }
    }
    await messages.requireTraffic('node1', 'node2');
    await expectEnvelope(context);
    for (const data of [0, false, '']) {
      const { reply } = await messages.deliver('node1', 'node2', 'echo', data);
      context.expectEqual(reply, data, `the reply to an echo of ${JSON.stringify(data)}`);
    }
    const unknown = await messages.send('node1', 'node9', 'echo', 1, 2_000);
    context.expectStatus(unknown, 404, "POST /send to a peer that doesn't exist");
    context.expectEqual(unknown.body.error, 'unknown_peer', 'the error');
    context.fact('each of the three nodes reached the other two and got its own words back');
  },
};

async function expectEnvelope(context: CheckContext): Promise<void> {
  const [first] = await context.proxy.messages({ from: 'node1', to: 'node2', path: '/message' });
  const { id, type, from, to, data } = parseJson(first?.body) ?? {};
  context.expect(
    typeof id === 'string' && type === 'echo' && from === 'node1' && to === 'node2' && data !== undefined,
    {
      expected: 'node1 posts {"id","type","from","to","data"} to /message at node2',
      seen: first ? `it posted ${first.body}` : 'it posted nothing',
      about: { nodes: ['node1'] },
      shownBy: [requestOf(first)],
    },
  );
}
