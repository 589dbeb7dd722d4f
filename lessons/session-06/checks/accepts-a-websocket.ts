import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'accepts-a-websocket',
  property: 'A client can open a WebSocket at /ws',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const socket = await context.connect('chat1', '/ws?userId=alice', 'alice');
    await context.elapse(100);
    context.expect(socket.isOpen, { expected: 'the WebSocket stays open', seen: 'the server closed it' });
  },
});
