import type { Trial } from '../../../src/verify/authoring.ts';
import { calm } from '../../chat/heartbeats.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'accepts-a-websocket',
  promise: 'A client can open a WebSocket at /ws',
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    const socket = await trial.connect('chat1', '/ws?userId=alice', 'alice');
    await trial.elapse(100);
    trial.expect(socket.isOpen, { expected: 'the WebSocket stays open', seen: 'the server closed it' });
  },
});
