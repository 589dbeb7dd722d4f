import type { Config } from '../shared/config.ts';
import type { Trace } from '../shared/trace.ts';
import { catchUp } from './catch-up.ts';
import type { Listener } from './client-sockets.ts';
import { type Broadcast, CLOSE_CODES, Connection, type Socket } from './connection.ts';
import { type ClientFrame, FrameError, isName, parseFrame } from './frames.ts';
import { onPing, sweep } from './heartbeat.ts';
import type { ChatMessage, Presence } from './message.ts';
import { onClose } from './on-close.ts';
import { PresenceBoard } from './presence.ts';
import { publish } from './publish.ts';
import { Rooms } from './rooms.ts';
import type { ChatSettings } from './settings.ts';
import type { Topics } from './topics.ts';

type Joining = Extract<ClientFrame, { type: 'join' }>;
type Saying = Extract<ClientFrame, { type: 'message' }>;

/** The clients of this server. Handles their frames, and sends them messages and presence updates. */
export class Clients {
  readonly presence: PresenceBoard;
  readonly rooms = new Rooms();
  /** Set before the first client connects. */
  topics!: Topics;
  readonly #settings: ChatSettings;
  readonly #connections = new Set<Connection>();
  readonly #trace: Trace;

  constructor(config: Config, settings: ChatSettings, trace: Trace) {
    this.#trace = trace;
    this.#settings = settings;
    this.presence = new PresenceBoard(config, this.rooms, (presence) => this.#tellPresence(presence));
  }

  get count(): number {
    return this.#connections.size;
  }

  /** Accepts a new client. */
  accept(userId: string, socket: Socket): Listener | undefined {
    if (!isName(userId)) {
      socket.close(CLOSE_CODES.noUserId, 'say who you are: /ws?userId=...');
      return undefined;
    }
    const connection = new Connection(userId, socket);
    this.#connections.add(connection);
    return {
      onFrame: (data, isBinary) => this.#onFrame(connection, data, isBinary),
      onClose: () => this.#end(connection),
    };
  }

  /** Sends a message to everyone in the room. */
  tell(message: ChatMessage): void {
    this.#trace.say(
      `delivers message ${message.sequenceNumber} in ${message.roomId}, from ${message.userId}`,
    );
    const text = JSON.stringify({ type: 'message', message });
    // @since 7
    this.#publish(message.roomId, { text, roomId: message.roomId, message });
    // ~ this.#publish(message.roomId, { text });
    // @end
  }

  /** Gives up on clients that have been silent for too long. */
  sweep(): void {
    sweep([...this.#connections], this.#settings.presenceTimeoutMs, (silent) => {
      this.#giveUp(silent, CLOSE_CODES.heartbeatTimeout, 'no heartbeat');
    });
  }

  async #onFrame(connection: Connection, data: Uint8Array, isBinary: boolean): Promise<void> {
    let frame: ClientFrame | undefined;
    try {
      if (isBinary) throw new FrameError('bad_frame', 'A frame must be text, not binary.');
      const parsed = parseFrame(data);
      frame = parsed;
      if (parsed.type === 'ping') onPing(connection);
      else await connection.inTurn(() => this.#receive(connection, parsed));
    } catch (error) {
      connection.send(errorFrame(error, frame));
    }
    // Replies can pile up just like broadcasts.
    if (connection.bufferedBytes() > this.#settings.maxBufferBytes) {
      this.#giveUp(connection, CLOSE_CODES.slowReader, 'too much unread data');
    }
  }

  async #receive(connection: Connection, frame: ClientFrame): Promise<void> {
    // The server may have given up on the client in the meantime.
    if (!this.#connections.has(connection)) return;
    if (frame.type === 'join') return this.#join(connection, frame);
    if (frame.type === 'ping') return;
    if (!connection.roomIds.has(frame.roomId)) {
      throw new FrameError('not_joined', `You're not in the room "${frame.roomId}".`);
    }
    if (frame.type === 'leave') this.#leave(connection, frame.roomId);
    else await this.#say(connection, frame);
  }

  // @since 7
  async #join(connection: Connection, { roomId, after }: Joining): Promise<void> {
    const wasMember = connection.roomIds.has(roomId);
    const register = () => {
      if (this.#connections.has(connection)) this.#enter(connection, roomId);
    };
    const readHistory = async () => {
      try {
        return await this.topics.read(roomId, after);
      } catch (error) {
        if (!wasMember) connection.discard(roomId);
        throw error;
      }
    };
    try {
      await catchUp(connection, roomId, register, readHistory, (history) => {
        const presence = this.presence.everybodyIn(roomId);
        return connection.sendHistory({ type: 'joined', roomId, ...history, presence });
      });
    } catch (error) {
      if (!wasMember && connection.roomIds.has(roomId)) this.#exit(connection, roomId);
      throw error;
    }
  }
  // ~ async #join(connection: Connection, { roomId }: Joining): Promise<void> {
  // ~   this.#enter(connection, roomId);
  // ~   const presence = this.presence.everybodyIn(roomId);
  // ~   // Messages aren't stored, so a client that joins late has missed them.
  // ~   const history = { sequenceNumber: this.topics.lastNumber(roomId), messages: [] };
  // ~   connection.send({ type: 'joined', roomId, ...history, presence });
  // ~ }
  // @end

  #leave(connection: Connection, roomId: string): void {
    this.#exit(connection, roomId);
    connection.send({ type: 'left', roomId });
  }

  async #say(connection: Connection, { roomId, content, clientMessageId }: Saying): Promise<void> {
    const draft = { roomId, userId: connection.userId, content, clientMessageId };
    const message = await this.topics.publish(draft);
    connection.send({ type: 'ack', clientMessageId, message });
  }

  #enter(connection: Connection, roomId: string): void {
    if (this.rooms.join(connection, roomId)) this.presence.announce(connection.userId, roomId);
  }

  #exit(connection: Connection, roomId: string): void {
    if (this.rooms.leave(connection, roomId)) this.presence.announce(connection.userId, roomId);
  }

  #tellPresence(presence: Presence): void {
    this.#trace.say(`sees ${presence.userId} ${presence.status} in ${presence.roomId}`);
    const text = JSON.stringify({ type: 'presence', ...presence });
    // @since 7
    this.#publish(presence.roomId, { text, roomId: presence.roomId, message: undefined });
    // ~ this.#publish(presence.roomId, { text });
    // @end
  }

  #publish(roomId: string, broadcast: Broadcast): void {
    publish(this.rooms.membersOf(roomId), broadcast, this.#settings.maxBufferBytes, (slow) => {
      this.#giveUp(slow, CLOSE_CODES.slowReader, 'too much unread data');
    });
  }

  #giveUp(connection: Connection, code: number, reason: string): void {
    // A connection that has ended is still in its rooms for a moment.
    if (!this.#connections.has(connection)) return;
    connection.close(code, reason);
    this.#end(connection);
  }

  /** A connection has ended: its client closed it, it broke, or this server gave up on it. */
  #end(connection: Connection): void {
    if (!this.#connections.delete(connection)) return;
    // Announcing this can reveal more slow readers. Giving up on them right here would nest hundreds of calls.
    queueMicrotask(() => this.#removeFromRooms(connection));
  }

  #removeFromRooms(connection: Connection): void {
    try {
      onClose(connection, this.rooms, (userId, roomId) => {
        this.presence.announce(userId, roomId, connection.silentMs());
      });
    } catch (error) {
      // There's no client left to tell.
      console.error(error);
    }
  }
}

/** @param frame what the client sent, if it could be read */
function errorFrame(error: unknown, frame: ClientFrame | undefined): Record<string, unknown> {
  const { roomId, clientMessageId } = (frame ?? {}) as Partial<Saying>;
  if (error instanceof FrameError) {
    const { code, message, details } = error;
    return { type: 'error', code, message, roomId, clientMessageId, ...details };
  }
  // A bug in the server's own code.
  console.error(error);
  return { type: 'error', code: 'internal', message: (error as Error).message, roomId, clientMessageId };
}
