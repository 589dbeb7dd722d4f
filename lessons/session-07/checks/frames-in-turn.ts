import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { highLimits } from '../../chat/settings.ts';

/** Long enough for a message to be written to disk, ms. */
const WRITTEN_MS = 200;

export const check: Check = {
  id: 'frames-in-turn',
  property: "A client's frames are handled in order, but a ping never waits for the others",
  hints: [
    'The other server takes its time with a message. What does the client hear in the meantime?',
    'onPing sends the pong at once. The provided code makes all other frames of a client wait for the ones before them.',
    "The plumbing passes you a client's next frame as soon as your method returns, so `onMessage` must not return before it has sent the `ack`.",
  ],
  chapter: 'real-time/08-websockets.md#the-heartbeat',
  services: SERVERS,
  settings: highLimits,
  timeLimits: ['PUBLISH_TIMEOUT_MS'],
  async run(context: CheckContext) {
    const { room: far } = await roomOf(context, 'chat2');
    const { room: near } = await roomOf(context, 'chat1');
    const alice = await ChatClient.connect(context, 'chat1', 'alice');
    for (const room of [far, near]) await alice.join(room);
    const published = { from: 'chat1', to: 'chat2', path: '/_publish', contains: far } as const;
    const interceptor = await context.proxy.intercept({ ...published, action: 'hold-request', times: 1 });
    const sent = [alice.post(far, 'this takes a while'), alice.post(near, 'this would be quick')];
    await context.eventually(
      'chat1 asks chat2 for a number',
      async () => (await interceptor.caught()).length > 0,
    );
    await alice.ping();
    await expectOthersServed(context, near, "alice's message");
    await context.elapse(WRITTEN_MS);
    await interceptor.release();
    const acknowledged = () =>
      alice.socket.frames.flatMap(({ body }) => (body?.type === 'ack' ? [body.clientMessageId] : []));
    await context.eventually('both messages are acknowledged', () => acknowledged().length === sent.length);
    context.expectEqual(
      acknowledged(),
      sent,
      'the order in which two messages of one client are acknowledged',
    );
    const asked = await context.proxy.intercept({
      ...published,
      path: '/_subscribe',
      action: 'hold-response',
      times: 0,
    });
    const bob = await ChatClient.connect(context, 'chat1', 'bob');
    bob.socket.send({ type: 'join', roomId: far });
    await context.eventually(
      'chat1 asks chat2 for the history',
      async () => (await asked.caught()).length > 0,
    );
    await bob.ping();
    await expectOthersServed(context, near, "bob's join");
    context.fact('a pong came while a message was waiting for the other server, and the next message waited');
  },
};

/** Another client uses a room that chat1 numbers itself, while a frame waits for chat2. */
async function expectOthersServed(context: CheckContext, room: string, waiting: string): Promise<void> {
  const carol = await ChatClient.connect(context, 'chat1', 'carol');
  carol.socket.send({ type: 'join', roomId: room });
  carol.post(room, 'this needs no other server');
  await context.eventually(
    `while ${waiting} waits for chat2, carol joins ${room}, which chat1 numbers, and gets an ack`,
    () => carol.socket.frames.some(({ body }) => body?.type === 'ack'),
    {
      seen: () => 'no ack arrived',
      about: { nodes: ['carol'], values: [room] },
      hints: [
        "One client's frame waits for another server. Who else has to wait for it?",
        "Only that client's later frames do. Look for a lock or a queue that all rooms share.",
      ],
    },
  );
}
