import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, listedRoom, presenceOf } from '../../chat/presence.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'lists-its-rooms',
  property: 'The rooms and their users can be read over HTTP',
  hints: ['One user has two connections, and one room has never had a member. What do your lists say?', ''],
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    for (const user of ['alice', 'bob', 'bob']) await ChatClient.enter(context, 'chat1', user, 'garden');
    context.expectEqual(
      (await listedRoom(context, 'chat1', 'garden')).users,
      2,
      'the number of users in garden',
    );
    const presence = await presenceOf(context, 'chat1', 'garden');
    expectOnline(context, presence, ['alice', 'bob'], 'GET /rooms/garden/presence');
    const unused = await presenceOf(context, 'chat1', 'cellar');
    context.expectEqual(unused, [], 'the presence in cellar, which nobody has joined,');
  },
});
