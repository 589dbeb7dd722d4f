import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../chat/servers.ts';
import { highLimits } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'acks-without-delivery',
  property: "An ack doesn't wait for a delivery to another server",
  hints: ["The other server takes its time with /_deliver. What does the sender's ack have to wait for?", ''],
  services: SERVERS,
  settings: highLimits,
  timeLimits: ['PUBLISH_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat2;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.enter(context, 'chat2', 'bob', room);
    const delivered = { from: 'chat2', to: 'chat1', path: '/_deliver' };
    const held = await context.proxy.intercept({ ...delivered, action: 'hold-response', times: 0 });
    await bob.sayMany(room, 3);
    await held.remove();
    await alice.upTo(room, 3);
  },
});
