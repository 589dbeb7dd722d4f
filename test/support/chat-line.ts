import { once } from 'node:events';
import { onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { until } from '../../src/machine/wait.ts';

const WITHIN_MS = 20_000;

/** A raw connection to a chat server, which records every frame. It's closed at the end of the test. */
export class ChatLine {
  readonly frames: any[] = [];
  readonly socket: WebSocket;
  closed: { code: number; reason: string } | undefined;
  #pinging: NodeJS.Timeout | undefined;

  private constructor(url: string, userId: string | undefined) {
    const query = userId === undefined ? '' : `?userId=${encodeURIComponent(userId)}`;
    this.socket = new WebSocket(`${url.replace('http', 'ws')}/ws${query}`);
    this.socket.on('message', (data) => this.frames.push(JSON.parse(String(data))));
    this.socket.on('error', () => {});
    this.socket.on('close', (code, reason) => {
      this.closed = { code, reason: String(reason) };
      clearInterval(this.#pinging);
    });
  }

  /** @param pingMs how often to send a ping; undefined for never */
  static async open(url: string, userId: string | undefined, pingMs?: number): Promise<ChatLine> {
    const line = new ChatLine(url, userId);
    onTestFinished(() => line.socket.terminate());
    await once(line.socket, 'open');
    if (pingMs !== undefined) line.#pinging = setInterval(() => line.send({ type: 'ping' }), pingMs);
    return line;
  }

  send(frame: unknown): void {
    this.socket.send(typeof frame === 'string' ? frame : JSON.stringify(frame));
  }

  /** Returns a matching frame. Waits for it if none has arrived yet. */
  async frame(fits: (frame: any) => boolean, what = 'a frame'): Promise<any> {
    const found = () => this.frames.find(fits);
    await until(found, {
      withinMs: WITHIN_MS,
      what: `${what} among ${JSON.stringify(this.frames.slice(-5))}`,
    });
    return found();
  }

  async join(roomId: string, after?: number): Promise<any> {
    const before = this.frames.length;
    this.send({ type: 'join', roomId, after });
    const responses = () =>
      this.frames
        .slice(before)
        .find((frame) => frame.roomId === roomId && ['joined', 'error'].includes(frame.type));
    await until(responses, { withinMs: WITHIN_MS, what: `a response to the join of ${roomId}` });
    return responses();
  }

  /** Sends a message and waits for the acknowledgment. */
  async say(roomId: string, content: string, clientMessageId = content): Promise<any> {
    const before = this.frames.length;
    this.send({ type: 'message', roomId, content, clientMessageId });
    const responses = () =>
      this.frames
        .slice(before)
        .find((frame) => ['ack', 'error'].includes(frame.type) && frame.clientMessageId === clientMessageId);
    await until(responses, { withinMs: WITHIN_MS, what: `a response to ${clientMessageId}` });
    return responses();
  }

  /** The number and content of every message in the room, in the order they arrived, including the history. */
  heard(roomId: string): [number, string][] {
    const messages = this.frames.flatMap((frame) => {
      if (frame.type === 'joined') return frame.messages;
      return frame.type === 'message' ? [frame.message] : [];
    });
    return messages
      .filter((message: any) => message.roomId === roomId)
      .map(({ sequenceNumber, content }: any) => [sequenceNumber, content]);
  }

  /** Waits for this many messages in the room, and returns them. */
  async hears(roomId: string, count: number): Promise<[number, string][]> {
    await until(() => this.heard(roomId).length >= count, {
      withinMs: WITHIN_MS,
      what: `${count} messages in ${roomId}; heard ${this.heard(roomId).length}`,
    });
    return this.heard(roomId);
  }

  async isClosed(): Promise<number> {
    await until(() => this.closed, { withinMs: WITHIN_MS, what: 'the line to be closed' });
    return this.closed!.code;
  }
}
