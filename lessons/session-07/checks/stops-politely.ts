import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectGoodbye } from '../../chat/goodbye.ts';
import { history } from '../../chat/history.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';

export const check: Check = {
  id: 'stops-politely',
  property:
    'After a SIGTERM, clients get a 1001, the server exits within 2 s, and acknowledged messages are kept',
  hints: [
    'What does a server have to finish before it can exit?',
    'The provided server says goodbye, finishes the open requests, and closes the journal. What in your code could hold it up?',
    'The plumbing closes the sockets and the journal, and stops the timers of `every`. Does a loop or a timer of your own keep running?',
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: SERVERS,
  settings: longTimeouts,
  worthKeeping:
    'The code that stops a node is given; the check shows learners whether their own code holds it up.',
  async run(context: CheckContext) {
    const { room } = await roomOf(context, 'chat1');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const { id, sequenceNumber } = await alice.say(room, 'good night');
    await expectGoodbye(context, 'chat1', [alice]);
    await context.faults.restart('chat1');
    const messages = await history(context, 'chat1', room);
    context.expectEqual(
      messages[sequenceNumber - 1]?.id,
      id,
      `the id of message ${sequenceNumber} after the restart`,
    );
  },
};
