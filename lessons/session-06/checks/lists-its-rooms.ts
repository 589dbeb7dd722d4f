import type { Trial } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { calm } from '../../chat/heartbeats.ts';
import { expectOnline, listedRoom, presenceOf } from '../../chat/presence.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'lists-its-rooms',
  promise: 'The rooms and their users can be read over HTTP',
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    for (const user of ['alice', 'bob', 'bob']) await ChatClient.enter(trial, 'chat1', user, 'garden');
    trial.expectEqual((await listedRoom(trial, 'chat1', 'garden')).users, 2, 'the number of users in garden');
    const presence = await presenceOf(trial, 'chat1', 'garden');
    expectOnline(trial, presence, ['alice', 'bob'], 'GET /rooms/garden/presence');
  },
});
