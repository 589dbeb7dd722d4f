import type { CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { history } from '../../chat/history.ts';
import { ROOM_BY_SEQUENCER } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { stageCheck } from '../../shared/stages.ts';

/** The longest that a sync takes, ms. */
const SYNC_MS = 60_000;
/** How long the server gets for each step. It doesn't have to respond, because it may wait for the disk, ms. */
const STEP_MS = 100;
/** Long enough for two messages to arrive during one sync, ms. */
const SHORT_SYNC_MS = 500;
const CONTENT = 'Is this on disk?';

export const check = stageCheck({
  id: 'waits-for-the-disk',
  property: "Nobody sees a message that's still on its way to the disk",
  hints: [
    'The disk is slow. Between numbering a message and the end of its sync, who can see it?',
    'Until its sync has returned, keep a message out of the history. A repeat of it has to wait for that sync, too.',
  ],
  services: ['chat1'],
  settings: longTimeouts,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const room = ROOM_BY_SEQUENCER.chat1;
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    await alice.say(room, 'Hello!');
    context.virtual?.slowDisk('chat1', SYNC_MS);
    const clientMessageId = alice.post(room, CONTENT);
    await context.elapse(STEP_MS);

    bob.socket.send({ type: 'join', roomId: room, after: 0 });
    const received = new Map<string, unknown>([
      ['a frame to alice', alice.socket.frames],
      ['a frame to bob, who joined after it was sent', bob.socket.frames],
    ]);
    for (const [method, path, body] of [
      ['GET', `/rooms/${room}/messages`, undefined],
      ['POST', '/_subscribe', { roomId: room, server: 'chat2', after: 0 }],
      ['POST', '/_publish', { roomId: room, userId: 'alice', content: CONTENT, clientMessageId }],
    ] as const) {
      const { response } = await context.node('chat1').try(method, path, body, { timeoutMs: STEP_MS });
      if (response?.status === 200) received.set(`the response to ${method} ${path}`, response.body);
    }

    await context.faults.kill('chat1');
    context.virtual?.slowDisk('chat1', 0);
    await context.faults.restart('chat1');
    const isKept = (await history(context, 'chat1', room)).some(({ content }) => content === CONTENT);
    for (const [where, data] of received) {
      context.expect(isKept || !JSON.stringify(data).includes(CONTENT), {
        expected: 'a message that somebody has seen is still there after a power failure',
        seen: `"${CONTENT}" is gone, although it was in ${where}`,
        about: { nodes: ['chat1'], values: [CONTENT] },
        conclusive: true,
      });
    }
    await expectOwnNumbers(context, room);
  },
});

/** One message arrives while another is on its way to the disk. */
async function expectOwnNumbers(context: CheckContext, room: string): Promise<void> {
  const carol = await ChatClient.enter(context, 'chat1', 'carol', room);
  const dave = await ChatClient.enter(context, 'chat1', 'dave', room);
  context.virtual?.slowDisk('chat1', SHORT_SYNC_MS);
  const [one, other] = await Promise.all([carol.say(room, 'Me first!'), dave.say(room, 'No, me!')]);
  context.expect(one.sequenceNumber !== other.sequenceNumber, {
    expected: 'two messages that are sent at the same moment get different numbers',
    seen: `both got number ${one.sequenceNumber}`,
    about: { nodes: ['chat1'], values: [one.content, other.content] },
    hints: [
      "The second message arrived while the first was on its way to the disk. Where does the room's next number come from?",
      "A number is taken before its sync begins. Count the messages that are still waiting, too, or let a room's messages take turns.",
    ],
  });
}
