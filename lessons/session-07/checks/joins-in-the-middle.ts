import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { highLimits } from '../../chat/settings.ts';

/** A history that's too long for the buffers between two programs, so that it can't be sent all at once. */
const LONG = { messages: 25, bytes: 64_000 };
const NOTICED_MS = 500;
const JOINS = 10;
const AT_ONCE = 5;
/** How many live messages must follow the history. */
const LIVE = 3;

export const check: Check = {
  id: 'joins-in-the-middle',
  property:
    'A client that joins while others are talking gets the history and then the live messages, without gaps or duplicates',
  hints: [
    'You have read the history, and it is on its way to the client. Now a new message arrives. Where should it go?',
    'catchUp: hold, register, read, send, release. If you read before you register, you lose the messages in between.',
    'Once the copy is up to date, add the member, read the history, and send `joined`, without an await in between.',
  ],
  chapter: 'real-time/10-chat-system.md#what-did-i-miss',
  services: SERVERS,
  settings: highLimits,
  async run(context: CheckContext) {
    await whileItIsRead(context);
    await whileItIsSent(context);
    const longest = await atAnyMoment(context);
    context.fact(
      `clients joined while a history was being read, while one was being sent, and ${JOINS} times at random, with up to ${longest} messages before them: no gaps`,
    );
  },
};

/**
 * The other server has the history, and its response takes a while. In the meantime, a client sends messages
 * there.
 */
async function whileItIsRead(context: CheckContext): Promise<void> {
  const { room, last } = await roomOf(context, 'chat2');
  const bob = await ChatClient.enter(context, 'chat2', 'bob', room);
  const subscribed = { from: 'chat1', to: 'chat2', path: '/_subscribe', contains: room } as const;
  const interceptor = await context.proxy.intercept({ ...subscribed, action: 'hold-response', times: 1 });
  const alice = await ChatClient.connect(context, 'chat1', 'alice');
  const hall = context.unique('hall');
  for (const client of [alice, bob]) await client.join(hall);
  const joining = alice.join(room, 0);
  joining.catch(() => {});
  await context.eventually(
    'chat1 asks chat2 for the history',
    async () => (await interceptor.caught()).length > 0,
  );
  for (let n = 1; n <= LIVE; n++) await bob.say(room, `while the history is being read, ${n}`);
  await bob.say(hall, 'next door, meanwhile');
  await context.eventually('chat2 delivers the new messages to chat1', async () => {
    const delivered = await context.proxy.messages({ from: 'chat2', to: 'chat1', path: '/_deliver' });
    // chat1 may refuse them, because alice isn't in the room yet.
    return delivered.some(({ body, status }) => Boolean(status) && body.includes(`"${room}"`));
  });
  await interceptor.release();
  await joining;
  const { sequenceNumber } = await bob.say(room, 'after the history');
  context.expectEqual(sequenceNumber, last + LIVE + 1, `the number of the last message in ${room}`);
  await alice.upTo(room, sequenceNumber);
  await alice.upTo(hall, 1);
}

/** The history is long, and the client reads it only after others have sent more messages. */
async function whileItIsSent(context: CheckContext): Promise<void> {
  const { room } = await roomOf(context, 'chat1');
  const bob = await ChatClient.enter(context, 'chat1', 'bob', room);
  const content = 'z'.repeat(LONG.bytes);
  for (let n = 1; n < LONG.messages; n++) bob.post(room, content);
  await bob.say(room, content);
  for (const server of SERVERS) {
    const late = await ChatClient.connect(context, server, `lara-${server}`);
    late.socket.pauseReading();
    const joining = late.join(room, 0);
    joining.catch(() => {});
    await noticed(context, bob, late.user, room);
    for (let n = 1; n <= LIVE; n++) await bob.say(room, `while the history is being sent, ${n}`);
    late.socket.resumeReading();
    await joining;
    const { sequenceNumber } = await bob.say(room, 'after the history');
    await late.upTo(room, sequenceNumber);
    late.socket.close();
  }
}

/**
 * Waits until the others are told that the user has joined. Some servers do that only after sending the
 * history, so it waits only briefly.
 */
async function noticed(context: CheckContext, bob: ChatClient, user: string, room: string): Promise<void> {
  const until = performance.now() + NOTICED_MS;
  while (bob.view(room).statusesOf(user).length === 0 && performance.now() < until) await context.elapse(10);
}

/** Many clients join while two send messages. Returns the length of the longest history. */
async function atAnyMoment(context: CheckContext): Promise<number> {
  const room = context.unique('den');
  const speakers = await Promise.all(
    SERVERS.map((server) => ChatClient.connect(context, server, `sue-${server}`)),
  );
  for (const speaker of speakers) await speaker.join(room);
  await speakers[0]!.say(room, 'before');
  let over = false;
  const speaking = Promise.all(speakers.map((speaker) => speakUntil(context, speaker, room, () => over)));
  speaking.catch(() => {});
  const histories = [];
  for (let n = 0; n < JOINS; n += AT_ONCE) {
    const batch = Array.from({ length: AT_ONCE }, (_, k) => joinOnce(context, room, n + k));
    histories.push(...(await Promise.all(batch)));
  }
  over = true;
  await speaking;
  return Math.max(...histories);
}

async function speakUntil(
  context: CheckContext,
  speaker: ChatClient,
  room: string,
  over: () => boolean,
): Promise<void> {
  for (let n = 0; !over(); n++) {
    speaker.post(room, `${n}`);
    await context.elapse(3);
  }
}

/** Joins, reads for a while, and leaves. Returns the length of the history. */
async function joinOnce(context: CheckContext, room: string, n: number): Promise<number> {
  const client = await ChatClient.connect(context, SERVERS[n % 2]!, `lara-${n}`);
  await context.elapse(context.random() * 20);
  // Half of the clients already have part of the history.
  const { sequenceNumber, messages } = await client.join(room, n % 4 < 2 ? 0 : 1);
  await client.upTo(room, sequenceNumber + LIVE);
  client.socket.close();
  return messages.length;
}
