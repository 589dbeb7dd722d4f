import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { ChatClient } from '../../chat/client.ts';
import { history } from '../../chat/history.ts';
import type { ChatMessage } from '../../chat/message.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';
import { failAfterEachMessage, type Operation } from '../../shared/power-failure.ts';

/** How long the servers get to respond while their disks fail, ms. */
const FAILING_MS = 1_000;

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment the power fails, every message that anyone has seen keeps its number',
  hints: [
    'When a message appears on a screen, what is on disk at that moment?',
    'sequence must not return before room.sync has succeeded, even for a message that it has already numbered.',
    'Nobody may see a message before a `context.journal.sync()` that began after its `append` has succeeded. That goes for repeats and for other servers, too.',
  ],
  chapter: 'real-time/10-chat-system.md#on-disk',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: SERVERS,
  settings: longTimeouts,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const room = context.unique('den');
    const count = await failAfterEachMessage(context, SERVERS, () => talkAtOnce(context, room));
    context.fact(`the power failed at ${count} different moments`);
    await withFailingDisks(context, room);
  },
};

/** A server whose sync fails can send an error, try again, or exit. But nobody may see that message. */
async function withFailingDisks(context: CheckContext, room: string): Promise<void> {
  const { run, expectKept } = await talkAtOnce(context, room);
  for (const server of SERVERS) context.virtual!.failDisk(server, true);
  const over = run();
  await context.elapse(FAILING_MS);
  await Promise.all(SERVERS.map((server) => context.faults.kill(server)));
  await over;
  for (const server of SERVERS) context.virtual!.failDisk(server, false);
  await Promise.all(SERVERS.map((server) => context.faults.restart(server)));
  await expectKept();
}

/** A user at each server sends a message at about the same time, and one of them sends it twice. */
async function talkAtOnce(context: CheckContext, room: string): Promise<Operation> {
  const clients = await Promise.all(
    SERVERS.map((server) => ChatClient.enter(context, server, `user-${server}`, room)),
  );
  const seen = () => clients.flatMap((client) => messagesIn(client, room));
  return {
    run: async () => {
      const sent = clients.map((client) => client.post(room, 'hello'));
      clients[0]!.post(room, 'hello', sent[0]);
      const isOver = () =>
        clients.every(
          ({ socket }, n) =>
            socket.ended || socket.frames.some(({ body }) => body?.clientMessageId === sent[n]),
        );
      while (!isOver()) await context.elapse(1);
    },
    expectKept: async () => {
      for (const server of SERVERS) {
        const kept = await history(context, server, room);
        for (const { id, content, sequenceNumber } of seen()) {
          context.expect(kept[sequenceNumber - 1]?.id === id, () => ({
            expected: `"${content}", which somebody saw as number ${sequenceNumber} before the power failed, still has that number at ${server}`,
            seen: kept[sequenceNumber - 1]
              ? 'a different message does'
              : `the history ends at ${kept.length}`,
            about: { nodes: [server], values: [content] },
            conclusive: true,
          }));
        }
      }
    },
  };
}

/** Every message that this client was shown or that was acknowledged to it. */
function messagesIn({ socket }: ChatClient, room: string): ChatMessage[] {
  const messages = socket.frames.map(({ body }) => body?.message as ChatMessage | undefined);
  return messages.filter((message) => message?.roomId === room) as ChatMessage[];
}
