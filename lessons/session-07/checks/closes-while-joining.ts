import type { CheckContext, UncheckedJson } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { presenceOf } from '../../chat/presence.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { highLimits } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'closes-while-joining',
  property: "A connection that ends while it's joining doesn't stay in the room",
  hints: [
    'A join waits for the other server. What can happen to its connection in the meantime?',
    'After each await in `onJoin`, look at `socket.isOpen`, because `onClose` may already have run.',
  ],
  services: SERVERS,
  settings: highLimits,
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat2;
    const subscribed = { from: 'chat1', to: 'chat2', path: '/_subscribe' };
    const held = await context.proxy.intercept({ ...subscribed, action: 'hold-response', times: 0 });
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    bob.socket.send({ type: 'join', roomId: room });
    await context.eventually(
      'chat1 asks chat2 for the history',
      async () => (await held.caught()).length > 0,
    );
    bob.socket.cut();
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    await alice.ping();
    await held.remove();
    await alice.join(room);
    await alice.say(room, 'Anybody?');
    const isGone = async () => {
      const presence: UncheckedJson[] = [await presenceOf(context, 'chat1', room)].flat();
      return !presence.some((each) => each?.userId === 'bob' && each.status === 'online');
    };
    await context.eventually(`bob, whose connection broke during his join, isn't in ${room}`, isGone, {
      seen: () => `GET /rooms/${room}/presence shows him online`,
      about: { nodes: ['bob'], values: [room] },
    });
  },
});
