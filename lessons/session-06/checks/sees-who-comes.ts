import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline } from '../../chat/presence.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'sees-who-comes',
  property: 'A newcomer learns who is in the room, and the others learn about the newcomer',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const alice = await ChatClient.enter(context, 'chat1', 'alice', 'garden');
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    const { presence } = await bob.join('garden');
    expectOnline(context, presence, ['alice'], 'the presence that bob gets when he joins', ['bob']);
    for (const client of [alice, bob]) await client.sees('bob', 'garden', 'online', 'he joined');
  },
});
