import type { Check, Trial } from '../../../src/verify/check.ts';
import { ChatClient } from '../../chat/client.ts';
import { calm } from '../../chat/settings.ts';
import { brief } from '../../shared/brief.ts';

const VICTIMS = 5;

export const check: Check = {
  id: 'cut-in-mid-message',
  promise:
    'If a connection breaks in the middle of a message, the others see no half message and keep talking',
  hints: [
    'You loop over the members of a room, and one of them is gone. What happens to the loop?',
    'onClose is called for every end, polite or not. Sending to a connection that just broke must not hold up the others.',
  ],
  chapter: 'real-time/08-websockets.md#when-a-line-dies',
  services: ['chat1'],
  settings: calm,
  stands:
    'The WebSocket library holds back half a frame; the check shows learners who read frames by hand what broke.',
  async run(trial: Trial) {
    const room = trial.unique('den');
    const alice = await ChatClient.connect(trial, 'chat1', 'alice');
    const names = Array.from({ length: VICTIMS }, (_, n) => `victim${n + 1}`);
    const victims = await Promise.all(names.map((name) => ChatClient.connect(trial, 'chat1', name)));
    for (const victim of victims) await victim.join(room);
    await alice.join(room);
    const content = trial.unique('unfinished');
    for (const victim of victims) {
      const half = { type: 'message', roomId: room, content: content.repeat(500), clientMessageId: 'half' };
      victim.socket.cutInMidFrame(half);
      // At this point, the server may not know yet that the victim is gone.
      await alice.say(room, `${victim.user}?`);
    }
    for (const name of names) await alice.sees(name, room, 'offline', 'the connection broke');
    await alice.say(room, 'all gone');
    const messages = await alice.upTo(room, VICTIMS + 1);
    const half = messages.find(({ userId }) => userId !== 'alice');
    trial.expect(half === undefined, {
      expected: 'nobody sees any part of a message that was cut off in the middle',
      seen: brief(half),
    });
    trial.fact(`${VICTIMS} connections broke in the middle of a message, and nobody saw any part of it`);
  },
};
