import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { highLimits } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

/** chat2 numbers these rooms, with two servers and with three. */
const ROOM = ROOM_BY_SEQUENCER.chat2;
const UNUSED_ROOM = 'attic';
const TO_CHAT1 = { from: 'chat2', to: 'chat1', path: '/_deliver' };
/** The longest that a slow sync takes, ms. */
const SYNC_MS = 1_000;
/** Long enough for a message to reach its server in virtual time, ms. */
const ARRIVED_MS = 20;

export const check = stageCheck({
  id: 'acks-without-delivery',
  property: 'Every subscriber gets its deliveries, and nobody waits for a slow one',
  hints: [
    "The other server takes its time with /_deliver. What does the sender's ack have to wait for?",
    "Start a delivery without awaiting it, and catch `NoAnswer` there. New messages for that server wait until it's over.",
  ],
  services: SERVERS,
  sizes: [3],
  // Renewals would fetch whatever isn't delivered.
  settings: { ...highLimits, SUBSCRIBE_MS: '600000' },
  timeLimits: ['PUBLISH_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const listeners = [];
    for (const server of context.services.filter((each) => each !== 'chat2'))
      listeners.push(await ChatClient.enter(context, server, `user-${server}`, ROOM));
    const bob = await ChatClient.enter(context, 'chat2', 'bob', ROOM);
    for (const slow of listeners) await holdUp(context, bob, slow, listeners);
    await subscribeAfterFailure(context, bob);
    if (context.virtual) await subscribeDuringSync(context, bob);
  },
});

/** One server takes its time with deliveries. Neither the sender nor the other servers notice. */
async function holdUp(
  context: CheckContext,
  bob: ChatClient,
  slow: ChatClient,
  all: ChatClient[],
): Promise<void> {
  const to = slow.socket.node;
  const held = await context.proxy.intercept({ ...TO_CHAT1, to, action: 'hold-response', times: 0 });
  const last = (await bob.sayMany(ROOM, 3)).at(-1)!.sequenceNumber;
  for (const other of all.filter((each) => each !== slow)) {
    await other.gets(ROOM, last, `while ${to} takes its time with a delivery`, [
      `${to} hasn't responded to /_deliver yet. What does a delivery to ${other.socket.node} have to wait for?`,
      'Each subscriber of a room needs its own line of deliveries.',
    ]);
  }
  await held.remove();
  await slow.upTo(ROOM, last);
}

async function subscribeAfterFailure(context: CheckContext, bob: ChatClient): Promise<void> {
  const broken = await context.proxy.intercept({ ...TO_CHAT1, action: 'reset', times: 1 });
  let last = await bob.say(ROOM, 'This delivery fails.');
  await context.eventually('chat2 tries to deliver it', async () => (await broken.caught()).length > 0);
  const content = 'Are you back?';
  // chat2 may notice the failure only after the first new subscription, so there can be several.
  const isBack = async () => {
    if (await isDelivered(context, content)) return true;
    await subscribe(context, ROOM, last.sequenceNumber);
    last = await bob.say(ROOM, content);
    await context.elapse(100);
    return isDelivered(context, content);
  };
  await context.eventually('after a failed delivery and a new /_subscribe, chat2 delivers again', isBack, {
    seen: () => `no /_deliver to chat1 has "${content}"`,
    about: { nodes: ['chat2'], values: [ROOM] },
    hints: [
      'A delivery failed, and chat1 has subscribed again. What does chat2 still remember about the old subscription?',
      'However a delivery ends, the next one has to be able to start.',
    ],
  });
}

async function subscribeDuringSync(context: CheckContext, bob: ChatClient): Promise<void> {
  const content = 'Is this on disk?';
  await bob.join(UNUSED_ROOM);
  context.virtual!.slowDisk('chat2', SYNC_MS);
  bob.post(UNUSED_ROOM, content);
  await context.elapse(ARRIVED_MS);
  if (JSON.stringify(await subscribe(context, UNUSED_ROOM, 0)).includes(content)) return;
  const expected = 'chat2 delivers a message that was on its way to the disk when chat1 subscribed';
  await context.eventually(expected, () => isDelivered(context, content), {
    seen: () => `"${content}" is neither in the response to /_subscribe nor in a /_deliver`,
    about: { nodes: ['chat2'], values: [UNUSED_ROOM] },
    hints: [
      'A server subscribes after a message got its number, but before the sync ends. How does it get that message?',
      'Deliveries begin after the last message that is on disk. Look up the subscribers after the sync.',
    ],
  });
}

/** Plays chat1. Returns the body of the response. */
async function subscribe(context: CheckContext, roomId: string, after: number): Promise<unknown> {
  const response = await context
    .node('chat2')
    .call('POST', '/_subscribe', { roomId, server: 'chat1', after });
  context.expectStatus(response, 200, 'POST /_subscribe');
  return response.body;
}

async function isDelivered(context: CheckContext, content: string): Promise<boolean> {
  return (await context.proxy.messages(TO_CHAT1)).some(({ body }) => body.includes(content));
}
