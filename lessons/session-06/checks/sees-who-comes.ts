import type { Trial } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { calm } from '../../chat/heartbeats.ts';
import { expectOnline } from '../../chat/presence.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'sees-who-comes',
  promise: 'A newcomer learns who is in the room, and the others learn about the newcomer',
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    const alice = await ChatClient.enter(trial, 'chat1', 'alice', 'garden');
    const bob = await ChatClient.connect(trial, 'chat1', 'bob');
    const { presence } = await bob.join('garden');
    expectOnline(trial, presence, ['alice'], 'the presence that bob gets when he joins', ['bob']);
    for (const client of [alice, bob]) await client.sees('bob', 'garden', 'online', 'he joined');
  },
});
