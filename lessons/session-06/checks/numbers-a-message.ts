import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'numbers-a-message',
  property: "A message gets its room's next number, and its sender gets an ack",
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const alice = await ChatClient.enter(context, 'chat1', 'alice', 'garden');
    for (const number of [1, 2]) {
      const { sequenceNumber } = await alice.say('garden', 'Hello!');
      context.expectEqual(sequenceNumber, number, `the sequenceNumber of message ${number}`);
    }
  },
});
