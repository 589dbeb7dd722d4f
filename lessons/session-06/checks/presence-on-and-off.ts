import {
  type Check,
  type CheckContext,
  type Hints,
  NO_HINTS,
  type UncheckedJson,
  withHints,
} from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { longTimeouts } from '../settings.ts';

const PAUSE_MS = 50;

const LAST_ONE_IS_GONE: Hints = [
  "bob's last connection broke without a leave. What takes it out of the room, and who is told?",
  'onClose takes the connection out of each of its rooms, and tells the others if the user has no connection left there.',
];

const COMES_BACK: Hints = [
  'bob was offline, and has joined again. What does the server still remember about him?',
  'A user who comes back is announced like a new one.',
];

export const check: Check = {
  id: 'presence-on-and-off',
  property: 'A user is online in a room until their last connection to it is gone',
  hints: [
    'One person has two windows open and closes one. Is the person gone?',
    'onClose removes one connection. The user is offline only if no other connection of the same user is in the room.',
  ],
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  live: 'real connections open and close',
  services: ['chat1'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const room = context.unique('den');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    const first = await ChatClient.connect(context, 'chat1', 'bob', { silent: true });
    const { presence } = await first.join(room);
    expectOnline(context, presence, ['alice'], `the presence that bob gets when he joins ${room}`, ['bob']);
    await alice.sees('bob', room, 'online', 'he joined');
    const second = await ChatClient.enter(context, 'chat1', 'bob', room, {
      name: 'bob/2',
      silent: true,
    });
    await second.say(room, 'two of me');
    // Both windows show the message.
    for (const window of [first, second]) await window.upTo(room, 1);
    const path = `GET /rooms/${room}/presence`;
    expectOnline(
      context,
      await presenceOf(context, 'chat1', room),
      ['alice', 'bob'],
      `with bob there twice, ${path}`,
    );
    let before = 0;
    for (const window of [first, second, first]) {
      await context.elapse(PAUSE_MS);
      await window.ping();
      const all: UncheckedJson[] = [await presenceOf(context, 'chat1', room)].flat();
      const lastSeen = all.find((each) => each?.userId === 'bob')?.lastSeen;
      context.expect(lastSeen > before + PAUSE_MS / 2, {
        expected: `bob's lastSeen is the time of his latest ping, which came from ${window.who}`,
        seen: `it was ${before} before that ping, and is ${lastSeen} after it`,
        hints: [
          'bob has two connections. Which one does the list look at, and does a ping change it?',
          "Note the time of each connection's last ping. For a user, the list shows the latest of those.",
        ],
      });
      before = lastSeen;
    }
    const closes = first.socket.close();
    await context.eventually(
      "the connection that bob's first window closed is gone",
      () => first.socket.ended,
    );
    // By the time alice gets the next message, the server has noticed that the first connection is closed. If
    // it had told her that bob is offline, she'd know by then.
    await second.ping();
    await second.say(room, 'one of me');
    await alice.upTo(room, 2);
    context.expect(!alice.view(room).statusesOf('bob').includes('offline'), {
      expected: 'bob closes one of his two connections and is still online',
      seen: 'alice was told that he is offline',
      impact: 'bob closes one of his two windows, and alice sees him go offline',
      shownBy: [
        closes,
        alice.frameWith(
          alice.view(room).presence.find((each) => each?.userId === 'bob' && each.status === 'offline'),
        ),
      ],
      about: { nodes: ['alice'], fields: { userId: 'bob' } },
    });
    expectOnline(context, await presenceOf(context, 'chat1', room), ['alice', 'bob'], path);
    second.socket.cut();
    const { lastSeen } = await withHints(LAST_ONE_IS_GONE, () =>
      alice.sees('bob', room, 'offline', 'his last connection is gone'),
    );
    expectRecent(context, lastSeen);
    expectOnline(context, await presenceOf(context, 'chat1', room), ['alice'], path);
    await ChatClient.enter(context, 'chat1', 'bob', room, { name: 'bob/3' });
    await withHints(COMES_BACK, () => alice.sees('bob', room, 'online', 'he is back'));
    context.fact('bob was online with two connections, with one, then offline, and online again');
  },
};

function expectRecent(context: CheckContext, lastSeen: unknown): void {
  const nodesNow = Date.now() + context.proxy.clock.aheadMs;
  const isRecent = typeof lastSeen === 'number' && Math.abs(lastSeen - nodesNow) < 60_000;
  context.expect(isRecent, {
    expected: 'the lastSeen of bob, who was here a moment ago, is the current time in epoch ms',
    seen: `${lastSeen}`,
    hints: NO_HINTS,
  });
}
