import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectGoodbye } from '../../chat/goodbye.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'stops-politely',
  property: 'After a SIGTERM, the server closes all connections with 1001 and exits cleanly within 2 s',
  hints: [
    "One of the clients doesn't respond to the goodbye. How long do you wait for it?",
    'The provided server says goodbye to all clients and waits only a moment. What in your code could hold it up?',
    'The plumbing closes the sockets, and stops the timers of `every`. Have you started anything else that could keep the process alive?',
  ],
  chapter: 'real-time/08-websockets.md#frames-and-close-codes',
  live: 'a real process gets a real signal',
  services: ['chat1'],
  settings: longTimeouts,
  worthKeeping:
    'The code that stops a node is given; the check shows learners whether their own code holds it up.',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const asleep = await ChatClient.enter(context, 'chat1', 'sam', room);
    asleep.socket.pauseReading();
    await alice.say(room, 'good night');
    await expectGoodbye(context, 'chat1', [alice]);
  },
};
