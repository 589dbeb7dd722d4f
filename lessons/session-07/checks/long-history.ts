import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';

const LIMIT_BYTES = 1024 * 1024;
const MESSAGES = 35;
const BYTES = 40_000;
/**
 * How many messages Alice sends at once. She gets each one back twice, as a message and in its ack, and must
 * not become a slow reader herself.
 */
const AT_ONCE = 5;

export const check: Check = {
  id: 'long-history',
  property:
    "A client that asks for a long history gets it, even if it's more than a slow reader may have waiting",
  hints: [
    'A client that asks for a lot gets a lot. Does that make it a slow reader?',
    'While a history is on its way, publish must not count its bytes toward the limit for slow readers.',
    '',
  ],
  chapter: 'real-time/10-chat-system.md#what-did-i-miss',
  services: SERVERS,
  settings: longTimeouts,
  worthKeeping: 'Counting bytes is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    // chat1 numbers this room, so chat2 has to get the history from it.
    const { room } = await roomOf(context, 'chat1');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const content = 'z'.repeat(BYTES);
    for (let posted = 0; posted < MESSAGES; posted += AT_ONCE) {
      await Promise.all(Array.from({ length: AT_ONCE }, () => alice.say(room, content)));
    }
    for (const server of SERVERS) {
      const late = await ChatClient.connect(context, server, `lara-${server}`);
      const joining = late.join(room, 0);
      alice.post(room, 'sent in the meantime');
      await joining;
      const { sequenceNumber } = await alice.say(room, 'sent afterward');
      await late.upTo(room, sequenceNumber);
    }
    const megabytes = ((MESSAGES * BYTES) / 1e6).toFixed(1);
    context.fact(`a history of ${megabytes} MB arrived at both servers; MAX_BUFFER_BYTES is ${LIMIT_BYTES}`);
  },
};
