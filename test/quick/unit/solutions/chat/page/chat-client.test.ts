import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type WebSocket, WebSocketServer } from 'ws';
import { packagePath } from '../../../../../../src/machine/package-root.ts';

const { ChatClient } = await import(packagePath('solutions/chat/page/chat-client.js'));

/** What can happen to the first attempt to send a message. */
const MESSAGE_FAULTS: Record<string, (socket: WebSocket, clientMessageId: string) => void> = {
  'the room is unavailable': (socket, clientMessageId) =>
    socket.send(
      JSON.stringify({ type: 'error', code: 'room_unavailable', clientMessageId, retryAfterMs: 20 }),
    ),
  'the connection breaks': (socket) => socket.terminate(),
  'it is refused': (socket, clientMessageId) =>
    socket.send(JSON.stringify({ type: 'error', code: 'bad_frame', clientMessageId })),
};

/** Sends three messages at once, and returns those that a server has numbered, in order. */
async function numberedAfter(messageFault: string, second = 'two'): Promise<string[]> {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', maxPayload: 64 * 1024 });
  await once(server, 'listening');
  const numbered: string[] = [];
  let attempts = 0;
  server.on('connection', (socket) => {
    socket.on('message', (data) => {
      const { type, content, clientMessageId } = JSON.parse(String(data));
      const send = (frame: object) => socket.send(JSON.stringify(frame));
      if (type === 'join') send({ type: 'joined', messages: [], sequenceNumber: 0, presence: [] });
      if (type !== 'message') return;
      if (++attempts === 1) return MESSAGE_FAULTS[messageFault]!(socket, clientMessageId);
      if (!numbered.includes(content)) numbered.push(content);
      send({
        type: 'ack',
        clientMessageId,
        message: { content, sequenceNumber: numbered.indexOf(content) + 1 },
      });
    });
  });
  const { port } = server.address() as AddressInfo;
  const client = new ChatClient({ server: `127.0.0.1:${port}`, userId: 'alice', roomId: 'den' });
  onTestFinished(() => {
    client.stop();
    server.close();
  });
  client.start();
  await expect.poll(() => client.isSettled).toBe(true);
  for (const content of ['one', second, 'three']) client.send(content);
  await expect.poll(() => client.isSettled).toBe(true);
  return numbered;
}

test.each(['the room is unavailable', 'the connection breaks'])(
  "a person's messages keep their order if %s",
  async (messageFault) => {
    expect(await numberedAfter(messageFault)).toEqual(['one', 'two', 'three']);
  },
);

test("a refused message doesn't hold up the next ones", async () => {
  expect(await numberedAfter('it is refused')).toEqual(['two', 'three']);
});

test("a message that's too long for a frame doesn't, either", async () => {
  expect(await numberedAfter('the room is unavailable', 'ü'.repeat(33_000))).toEqual(['one', 'three']);
});

test("pauses before it joins again, even if the server doesn't say for how long", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const socket = Object.assign(new EventTarget(), { readyState: 1, send: vi.fn() });
  new ChatClient({ server: 'chat1', userId: 'alice', roomId: 'den' }, () => socket as never).start();
  const data = JSON.stringify({ type: 'error', code: 'room_unavailable' });
  socket.dispatchEvent(new MessageEvent('message', { data }));
  vi.advanceTimersByTime(100);
  expect(socket.send).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1000);
  expect(socket.send).toHaveBeenCalledOnce();
});

/** A room's messages. Each one's content is its id, too. */
const roomWith = (...ids: string[]) =>
  ids.map((id, index) => ({ id, content: id, sequenceNumber: index + 1 }));

test.each([
  ['has gone on', roomWith('a', 'b', 'c'), 'kept', ['c']],
  ["has gone on, but doesn't keep messages", roomWith('a', 'b', 'c'), 'not kept', ['missed 1']],
  ['has started over, and has fewer messages', roomWith('x'), 'kept', ['reset', 'x']],
  ['has started over, and has as many', roomWith('x', 'y'), 'kept', ['reset', 'x', 'y']],
  ['has started over, and has more', roomWith('x', 'y', 'z'), 'kept', ['reset', 'x', 'y', 'z']],
  ["has started over, and doesn't keep messages", roomWith('x'), 'not kept', ['reset', 'missed 1']],
])('after two messages, it reconnects to a server that %s', (_, room, history, expected) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let served = { messages: roomWith('a', 'b'), sequenceNumber: 2 };
  let socket = new EventTarget();
  const send = (text: string) => {
    const messages = served.messages.slice(JSON.parse(text).after);
    const data = JSON.stringify({ type: 'joined', ...served, messages, presence: [] });
    socket.dispatchEvent(new MessageEvent('message', { data }));
  };
  const client = new ChatClient({ server: 'chat1', userId: 'bob', roomId: 'den' }, () => {
    socket = Object.assign(new EventTarget(), { readyState: 1, send, close: () => {} });
    return socket;
  });
  client.start();
  socket.dispatchEvent(new Event('open'));

  const shown: string[] = [];
  client.addEventListener('message', ({ detail }: CustomEvent) => shown.push(detail.content));
  client.addEventListener('missed', ({ detail }: CustomEvent) => shown.push(`missed ${detail}`));
  client.addEventListener('reset', () => shown.push('reset'));
  served = { messages: history === 'kept' ? room : [], sequenceNumber: room.length };
  socket.dispatchEvent(Object.assign(new Event('close'), { reason: '' }));
  vi.advanceTimersToNextTimer();
  socket.dispatchEvent(new Event('open'));
  expect(shown).toEqual(expected);
  expect(client.isSettled).toBe(true);
});
