import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { readPage } from '../../chat/history.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { shortPublishTimeout } from '../../chat/settings.ts';

/** How long a server can take to get missing messages from the other server, ms. */
const HEALED_WITHIN_MS = 15_000;

/** In virtual time, a message is missing for this long, ms. It's still too early to go on without it. */
const LONG_GAP_MS = 12_000;

export const check: Check = {
  id: 'overtaken-deliveries',
  property:
    'Messages that reach the other server twice, too early, or not at all still appear once and in order',
  hints: [
    'You have 1 to 17, and now 19 arrives. What do you do with it, and what do you do about 18?',
    "OrderingBuffer.accept drops what it already has, holds what's too early, and releases whatever is next in line.",
    "Compare each message with the end of your copy, whether it came from `onDeliver` or from a subscription. The next renewal can bring what's missing.",
  ],
  chapter: 'real-time/10-chat-system.md#ordering-buffer',
  services: SERVERS,
  settings: shortPublishTimeout,
  async run(context: CheckContext) {
    const { room, last } = await roomOf(context, 'chat2');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.enter(context, 'chat2', 'bob', room);
    let number = last;
    const say = async (content: string) => {
      number = (await bob.say(room, content)).sequenceNumber;
    };
    const delivered = { from: 'chat2', to: 'chat1', path: '/_deliver', contains: room } as const;

    const twice = await context.proxy.intercept({ ...delivered, action: 'duplicate', times: 2 });
    await say('delivered twice');
    await alice.upTo(room, number);
    await say('delivered twice, too');
    await alice.upTo(room, number);
    const doubled = (await twice.caught()).length;
    await twice.remove();

    // Requests for missing messages are lost. Otherwise, the server would get the missing messages at once,
    // and nothing would arrive too early.
    const asking = { from: 'chat1', to: 'chat2', path: '/_subscribe', action: 'lose-request' } as const;
    const askedInVain = await context.proxy.intercept({ ...asking, times: 0 });
    const late = await context.proxy.intercept({ ...delivered, action: 'hold-request', times: 1 });
    await say('held on the way');
    await say('overtakes it');
    await say('and this, too');
    await deliverByHand(context, alice, room, number);
    if (context.virtual) {
      await context.elapse(LONG_GAP_MS);
      await deliverByHand(context, alice, room, number);
    }
    await askedInVain.remove();
    await late.release();
    await say('after the late one');
    await alice.upTo(room, number, HEALED_WITHIN_MS);

    const lost = await context.proxy.intercept({ ...delivered, action: 'lose-request', times: 1 });
    await say('lost on the way');
    await say('after the lost one');
    await alice.upTo(room, number, HEALED_WITHIN_MS);
    const missing = (await lost.caught()).length;
    await bob.upTo(room, number);
    context.fact(
      `${doubled} deliveries arrived twice, one late, and ${missing} not at all; alice saw ${last + 1} to ${number}`,
    );
  },
};

/** Delivers the last message before those that are held. The server must wait for them, or ask for them. */
async function deliverByHand(
  context: CheckContext,
  alice: ChatClient,
  room: string,
  number: number,
): Promise<void> {
  const messages = await readPage(context, 'chat2', room, number - 1, 1);
  const delivery = await context.node('chat1').call('POST', '/_deliver', { messages });
  context.expectStatus(delivery, 200, `POST /_deliver of number ${number} of ${room} at chat1`);
  await alice.ping();
  alice.expectInOrder(room);
}
