import type { Check, Trial } from '../../../src/verify/check.ts';
import { ChatClient } from '../../chat/client.ts';
import { sameHistory } from '../../chat/history.ts';
import { SERVERS } from '../../chat/servers.ts';
import { calm } from '../../chat/settings.ts';
import { expectOneTruth, Talker } from '../../chat/talker.ts';

const LIVES = 6;
const PAUSE_MS = 5;

export const check: Check = {
  id: 'comes-back-elsewhere',
  promise:
    'A client that loses its connection and comes back at the other server misses nothing and sees nothing twice',
  hints: [
    'The client knows which message it read last. How does it find out whether the last one it sent arrived?',
    "catchUp sends what was missed before anything live. The client's outbox repeats what wasn't acknowledged, with the same id.",
  ],
  chapter: 'real-time/10-chat-system.md#what-did-i-miss',
  services: SERVERS,
  settings: calm,
  stands:
    'This is what the session is about. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(trial: Trial) {
    const room = trial.unique('den');
    const others = SERVERS.map((server) => new Talker(trial, `talker-${server}`, room, [server]));
    const talking = Promise.all(others.map((other) => other.talk(PAUSE_MS)));
    talking.catch(() => {});
    let last = 0;
    for (let life = 0; life < LIVES; life++) {
      const server = SERVERS[life % 2]!;
      const alice = await ChatClient.connect(trial, server, 'alice', { name: `alice/${life + 1}` });
      const joined = await alice.join(room, last);
      await alice.upTo(room, joined.sequenceNumber + 2);
      await alice.say(room, `life ${life}, whole`);
      const id = trial.unique('cut');
      // Sends only half of this frame, or all of it without waiting for the ack.
      const frame = { type: 'message', roomId: room, content: `life ${life}, cut`, clientMessageId: id };
      if (life % 3 === 0) alice.socket.cutInMidFrame(frame);
      else {
        alice.socket.send(frame);
        if (life % 3 === 1) await alice.ping();
        alice.socket.cut();
      }
      await trial.eventually('the cut connection is gone', () => alice.socket.ended);
      last = alice.lastOf(room);
      const next = await ChatClient.connect(trial, SERVERS[(life + 1) % 2]!, 'alice', {
        name: `alice/${life + 1}b`,
      });
      await next.join(room, last);
      const message = await next.say(room, frame.content, id);
      await next.upTo(room, message.sequenceNumber + 1);
      last = next.lastOf(room);
      next.socket.cut();
    }
    for (const other of others) other.stop();
    await talking;
    const history = await sameHistory(trial, room, last);
    for (const other of others) await other.upTo(history.length);
    expectOneTruth(trial, others, history);
    trial.fact(
      `alice was cut off ${2 * LIVES} times; ${history.length} messages, none missing and none twice`,
    );
  },
};
