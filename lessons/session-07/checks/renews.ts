import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { shortPublishTimeout } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

const roomsNamed = (name: string, count: number) =>
  Array.from({ length: count }, (_, n) => `${name}-${n + 1}`);

/** chat2 numbers half of these. One after another, their renewals take 20 timeouts to fail. */
const STUCK = roomsNamed('quiet', 40);
/** One of them that chat2 numbers. */
const STUCK_ROOM = 'quiet-8';
/** chat2 numbers both. alice joins one before all other rooms, and one after them. */
const OLDEST = ROOM_BY_SEQUENCER.chat2;
const NEWEST = 'attic';
/** How many other rooms alice is in. On live nodes, so many renewals would keep the machine busy. */
const OTHERS_IN_VIRTUAL_TIME = 140;

export const check = stageCheck({
  id: 'renews',
  property: "After a sequencer's restart, the other server's clients get messages again, in every room",
  services: SERVERS,
  settings: { ...shortPublishTimeout, SUBSCRIBE_MS: '1000' },
  timeLimits: ['PUBLISH_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const carol = await ChatClient.enter(context, 'chat1', 'carol', OLDEST);
    await carol.leave(OLDEST);
    await context.elapse(2 * Number(context.settings.SUBSCRIBE_MS));
    const alice = await ChatClient.enter(context, 'chat1', 'alice', OLDEST);
    await context.faults.restart('chat2');
    await expectRenewed(context, alice, OLDEST, 'after chat2 has restarted', [
      'chat2 has forgotten its subscribers. Does chat1 keep asking, even for a room that was empty for a while?',
      'Every SUBSCRIBE_MS, subscribe again to each room that has members now.',
    ]);

    const others = roomsNamed('nook', context.virtual ? OTHERS_IN_VIRTUAL_TIME : 0);
    for (const roomId of others) alice.socket.send({ type: 'join', roomId });
    for (const room of [...STUCK, NEWEST]) await alice.join(room);
    const renewals = { from: 'chat1', to: 'chat2', path: '/_subscribe', contains: 'quiet-' };
    const lost = await context.proxy.intercept({ ...renewals, action: 'lose-request', times: 0 });
    await context.faults.restart('chat2');
    for (const room of [NEWEST, OLDEST]) {
      await expectRenewed(context, alice, room, "while other rooms' renewals get no response", [
        `alice is in many rooms, and some of their renewals time out. When does ${room} get its turn?`,
        "Renew every room that has members, and don't let one room's request wait for another's.",
      ]);
    }

    await lost.remove();
    await expectRenewed(context, alice, STUCK_ROOM, 'once its renewals get through again', [
      'Some renewals of this room have failed. What did they leave behind, and does chat1 still try?',
      'However a renewal ends, the next one has to be able to start.',
    ]);
  },
});

/** bob says something at chat2. alice gets it only if chat1 has subscribed again. */
async function expectRenewed(
  context: CheckContext,
  alice: ChatClient,
  room: string,
  when: string,
  hints: Check['hints'],
): Promise<void> {
  const bob = await ChatClient.enter(context, 'chat2', 'bob', room);
  const { sequenceNumber } = await bob.say(room, 'Anybody?');
  await alice.gets(room, sequenceNumber, when, hints);
}
