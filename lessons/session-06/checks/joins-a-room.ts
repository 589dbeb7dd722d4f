import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'joins-a-room',
  property: 'A client that joins a room is told that it has joined',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    const { sequenceNumber } = await alice.join('garden');
    context.expectEqual(sequenceNumber, 0, 'the sequenceNumber of a room without messages');
  },
});
