import { type CheckContext, lookAt, runs } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { type ChatMessage, readMessage } from './message.ts';
import { SERVERS } from './servers.ts';

const PAGE = 500;

/** Reads all messages of a room from this server over HTTP. Their numbers must start at 1, without gaps. */
export async function history(context: CheckContext, server: string, room: string): Promise<ChatMessage[]> {
  const messages: ChatMessage[] = [];
  for (;;) {
    const page = await readPage(context, server, room, messages.length, PAGE);
    if (page.length === 0) return messages;
    messages.push(...page);
    const numbers = messages.map(({ sequenceNumber }) => sequenceNumber);
    context.expect(
      numbers.every((number, index) => number === index + 1),
      {
        expected: `${server} lists the messages of ${room} in order, starting with number 1`,
        seen: `it lists ${runs(numbers)}`,
        about: { nodes: [server], values: [room] },
        conclusive: true,
      },
    );
  }
}

/** Reads part of a room's history over HTTP. Tries again while the room is unavailable. */
export async function readPage(
  context: CheckContext,
  server: string,
  room: string,
  after: number,
  limit: number,
): Promise<ChatMessage[]> {
  const path = `/rooms/${encodeURIComponent(room)}/messages?after=${after}&limit=${limit}`;
  const what = `GET ${path} at ${server}`;
  const { body } = await context.eventually(`${what} gets a response other than 503`, async () => {
    const response = await context.node(server).call('GET', path);
    if (response.status === 503) return undefined;
    context.expectStatus(response, 200, what);
    return response;
  });
  context.expect(Array.isArray(body), { expected: `${what} returns a list of messages`, seen: brief(body) });
  return body.map((message: unknown) => readMessage(context, message, `what ${what} lists`));
}

/** Waits until both servers list the same history, which must have exactly this many messages. */
export async function expectHistory(
  context: CheckContext,
  room: string,
  total: number,
): Promise<ChatMessage[]> {
  const messages = await sameHistory(context, room, total);
  context.expectEqual(messages.length, total, `the number of messages in ${room}`);
  return messages;
}

/** Waits until both servers list the same history, with at least this many messages. */
async function sameHistory(context: CheckContext, room: string, atLeast: number): Promise<ChatMessage[]> {
  let seen = '';
  return context.eventually(
    `both servers have the same messages of ${room}`,
    async () => {
      const [one, two] = await Promise.all(SERVERS.map((server) => history(context, server, room)));
      const first = one!.findIndex(({ id }, index) => two![index] !== undefined && two![index]!.id !== id);
      context.expect(first < 0, () => ({
        expected: `number ${first + 1} of ${room} is the same message at both servers`,
        seen: `chat1: "${one![first]!.content}", chat2: "${two![first]!.content}"`,
        impact: `chat1 and chat2 show different messages as number ${first + 1} of ${room}`,
        shownBy: [
          lookAt('chat1', `lists "${one![first]!.content}" as #${first + 1}`),
          lookAt('chat2', `lists "${two![first]!.content}" as #${first + 1}`),
        ],
        about: { values: [one![first]!.content, two![first]!.content] },
        conclusive: true,
      }));
      seen = `chat1 has ${one!.length}, chat2 has ${two!.length}`;
      return one!.length === two!.length && one!.length >= atLeast && one;
    },
    { seen: () => `${seen}; at least ${atLeast} were expected`, about: { values: [room] } },
  );
}
