import type { Trial } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { calm } from '../../chat/heartbeats.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'numbers-a-message',
  promise: "A message gets its room's next number, and its sender gets an ack",
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    const alice = await ChatClient.enter(trial, 'chat1', 'alice', 'garden');
    for (const number of [1, 2]) {
      const { sequenceNumber } = await alice.say('garden', 'Hello!');
      trial.expectEqual(sequenceNumber, number, `the sequenceNumber of message ${number}`);
    }
  },
});
