import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'line-opens',
  property: 'A client can connect at /ws?userId=... and gets a pong for its ping',
  hints: [
    'A client wants to know whether the server is still there. What does it wait for?',
    'The provided server opens the connection and calls onPing for each ping. Do you send the pong, and can onPing throw?',
    '',
  ],
  chapter: 'real-time/08-websockets.md#one-line-both-may-speak',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    const began = performance.now();
    await alice.ping();
    const ms = performance.now() - began;
    context.fact(`a pong came ${ms.toFixed(0)} ms after the ping`);
  },
};
