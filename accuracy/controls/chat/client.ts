// One WebSocket connection. Its frames wait in a promise chain, which keeps them in order.

import type { WebSocket } from 'ws';
import { type Fields, isCount, isObject, isText } from '../shared/json.ts';
import type { Hub } from './hub.ts';
import { isName, LATEST } from './model.ts';
import type { Room } from './room.ts';
import { settings, wallClock } from './settings.ts';

class Refusal extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

const badField = (name: string) => new Refusal('bad_frame', `"${name}" is missing or has the wrong type.`);
const unavailable = () => new Refusal('room_unavailable', "The room's sequencer can't be reached.");

export class Client {
  readonly userId: string;
  lastSeen = wallClock();
  lastPingAt = performance.now();
  gone = false;
  readonly #hub: Hub;
  readonly #socket: WebSocket;
  /** Outlives the connection, so that messages sent right before hanging up still get published. */
  readonly #rooms = new Map<string, Room>();
  #queue = Promise.resolve();
  #historyBytes = 0;

  constructor(hub: Hub, socket: WebSocket, userId: string) {
    this.userId = userId;
    this.#hub = hub;
    this.#socket = socket;
    socket.on('message', (data, isBinary) => this.#receive(isBinary ? undefined : parse(data.toString())));
    socket.on('close', () => this.#depart()).on('error', () => this.#depart());
  }

  send(frame: object): void {
    if (this.gone) return;
    this.#socket.send(JSON.stringify(frame));
    if (this.#socket.bufferedAmount - this.#historyBytes > settings.maxBufferBytes) this.close(4002);
  }

  close(code: number): void {
    this.#socket.close(code);
    this.#depart();
  }

  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#socket.once('close', resolve));
    await this.#queue;
    this.close(1001);
    await closed;
  }

  #depart(): void {
    if (this.gone) return;
    this.gone = true;
    // This can happen in the middle of a broadcast, which should reach everybody before the next one starts.
    queueMicrotask(() => {
      for (const room of this.#rooms.values()) this.#exit(room);
    });
  }

  #receive(frame: Fields | undefined): void {
    if (this.gone) return;
    this.lastSeen = wallClock();
    if (frame?.type === 'ping') {
      this.lastPingAt = performance.now();
      this.send({ type: 'pong' });
    } else {
      this.#queue = this.#queue
        .then(() => this.#handle(frame))
        .catch((error) => this.send(errorFrame(error, frame)));
    }
  }

  async #handle(frame: Fields | undefined): Promise<void> {
    if (!frame) throw new Refusal('bad_frame', 'A frame must be a JSON object, sent as text.');
    if (typeof frame.type !== 'string') throw badField('type');
    if (frame.type === 'join') return this.#join(roomIdOf(frame), frame);
    if (frame.type === 'leave') return this.#leave(roomIdOf(frame));
    if (frame.type === 'message') return this.#publish(roomIdOf(frame), frame);
    throw new Refusal('unknown_type', "There's no such type.");
  }

  async #join(roomId: string, { after }: Fields): Promise<void> {
    if (after !== undefined && !isCount(after)) throw badField('after');
    const room = this.#hub.room(roomId);
    room.joining++;
    const reachable = await room.feed.refresh();
    room.joining--;
    if (!reachable) throw unavailable();
    this.#rooms.set(roomId, room);
    if (this.gone) return;
    // Nothing is awaited from here on, so no message can slip in between the history and the live ones.
    room.members.add(this);
    this.#sendJoined(room, after);
    room.announce();
    void this.#hub.report();
  }

  #sendJoined(room: Room, after: number | undefined): void {
    const all = room.feed.messages;
    const messages = all.slice(after ?? -LATEST);
    const frame = {
      type: 'joined',
      roomId: room.id,
      sequenceNumber: all.length,
      messages,
      presence: room.presence(),
    };
    const text = JSON.stringify(frame);
    const bytes = Buffer.byteLength(text);
    this.#historyBytes += bytes;
    this.#socket.send(text, () => (this.#historyBytes -= bytes));
  }

  #leave(roomId: string): void {
    this.#exit(this.#joined(roomId));
    this.#rooms.delete(roomId);
    this.send({ type: 'left', roomId });
  }

  async #publish(roomId: string, { content, clientMessageId }: Fields): Promise<void> {
    if (!isText(content)) throw badField('content');
    if (!isText(clientMessageId)) throw badField('clientMessageId');
    const message = await this.#joined(roomId).feed.publish({
      roomId,
      userId: this.userId,
      content,
      clientMessageId,
    });
    if (!message) throw unavailable();
    this.send({ type: 'ack', clientMessageId, message });
  }

  #joined(roomId: string): Room {
    const room = this.#rooms.get(roomId);
    if (!room) throw new Refusal('not_joined', "You aren't in that room.");
    return room;
  }

  #exit(room: Room): void {
    room.remove(this);
    room.announce();
    void this.#hub.report();
  }
}

function parse(text: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function roomIdOf({ roomId }: Fields): string {
  if (typeof roomId !== 'string') throw badField('roomId');
  if (!isName(roomId)) throw new Refusal('bad_room', "A room's name must be 1 to 128 bytes long.");
  return roomId;
}

function errorFrame(error: unknown, { roomId, clientMessageId }: Fields = {}): object {
  if (!(error instanceof Refusal)) console.error(error);
  const { code, message } =
    error instanceof Refusal ? error : new Refusal('internal', 'Something went wrong.');
  return {
    type: 'error',
    code,
    message,
    ...(typeof roomId === 'string' && { roomId }),
    ...(typeof clientMessageId === 'string' && { clientMessageId }),
    ...(code === 'room_unavailable' && { retryAfterMs: settings.subscribeMs }),
  };
}
