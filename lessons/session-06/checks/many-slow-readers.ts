import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

/** If dropping each reader nests six calls, this many exceed Python's limit of 1,000. */
const READERS = 180;
const CONTENT = 'z'.repeat(60_000);
/** More than the limit and a simulated network's buffers hold. */
const MESSAGES = 20;

export const check = stageCheck({
  id: 'many-slow-readers',
  property: 'A server can drop a whole crowd of slow readers at once',
  hints: [
    'Dropping one reader tells the others, which shows that the next one is slow, too. How deep do those calls go?',
    'Collect the slow readers while you send, and then drop them one after another, in a loop.',
  ],
  canRun: 'virtual-only',
  liveCannotShow: 'many readers that become too slow at the same moment',
  services: ['chat1'],
  settings: { ...longTimeouts, MAX_BUFFER_BYTES: '200000' },
  async run(context: CheckContext) {
    const room = context.unique('train');
    const readers: ChatClient[] = [];
    for (let n = 0; n < READERS; n++) {
      readers.push(await ChatClient.enter(context, 'chat1', `reader${n}`, room, { silent: true }));
    }
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    for (const { socket } of readers) socket.pauseReading();
    for (let n = 0; n < MESSAGES; n++) await alice.say(room, CONTENT);
    for (const { user } of readers) await alice.sees(user, room, 'offline', 'it has stopped reading');
  },
});
