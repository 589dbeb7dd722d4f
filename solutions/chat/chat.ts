import { catchUp } from './catch-up.ts';
import { type Broadcast, Connection } from './connection.ts';
import type { ChatContext, Every } from './context.ts';
import { FrameError, toText } from './frames.ts';
import { onPing, sweep } from './heartbeat.ts';
import type { ChatMessage, Draft, Excerpt, Presence, RoomSummary } from './message.ts';
import { onClose } from './on-close.ts';
import { PresenceBoard } from './presence.ts';
import { publish } from './publish.ts';
import { Rooms } from './rooms.ts';
import { Topics } from './topics.ts';
import { CLOSE_CODES, type Socket } from './web-socket.ts';

/** Handles the frames and requests that reach this server, and sends its clients messages and presence updates. */
export class Chat {
  readonly #context: ChatContext;
  readonly #rooms = new Rooms();
  readonly #presence: PresenceBoard;
  readonly #topics: Topics;
  readonly #bySocket = new Map<Socket, Connection>();
  /** The connections that haven't ended, and that this server hasn't given up on. */
  readonly #connections = new Set<Connection>();

  constructor(context: ChatContext) {
    this.#context = context;
    this.#presence = new PresenceBoard(context.config, this.#rooms, (change) => this.#tellPresence(change));
    this.#presence.connect(context.servers); // @since 7
    this.#topics = new Topics(context, this);
  }

  /** Starts the timers. */
  start(every: Every): void {
    const { settings } = this.#context;
    every(settings.heartbeatMs, () => this.#sweep());
    every(settings.heartbeatMs, () => this.#presence.beat(settings.presenceTimeoutMs)); // @since 7
    every(settings.subscribeMs, () => this.#topics.renew()); // @since 7
  }

  onConnect(socket: Socket): void {
    const connection = new Connection(socket.userId, socket);
    this.#bySocket.set(socket, connection);
    this.#connections.add(connection);
  }

  onPing(socket: Socket): void {
    onPing(this.#connectionOf(socket));
  }

  // @since 7
  async onJoin(socket: Socket, roomId: string, after: number | undefined): Promise<void> {
    const connection = this.#connectionOf(socket);
    const wasMember = connection.roomIds.has(roomId);
    const register = () => {
      if (this.#connections.has(connection)) this.#enter(connection, roomId);
    };
    const readHistory = async () => {
      try {
        return await this.#topics.read(roomId, after);
      } catch (error) {
        if (!wasMember) connection.discard(roomId);
        throw error;
      }
    };
    try {
      await catchUp(connection, roomId, register, readHistory, (history) => {
        const presence = this.presenceIn(roomId);
        return connection.sendHistory({ type: 'joined', roomId, ...history, presence });
      });
    } catch (error) {
      if (!wasMember && connection.roomIds.has(roomId)) this.#exit(connection, roomId);
      throw error;
    }
  }
  // ~ async onJoin(socket: Socket, roomId: string, _after: number | undefined): Promise<void> {
  // ~   const connection = this.#connectionOf(socket);
  // ~   this.#enter(connection, roomId);
  // ~   // Messages aren't stored, so a client that joins late has missed them.
  // ~   const history = { sequenceNumber: this.#topics.lastNumber(roomId), messages: [] };
  // ~   connection.send({ type: 'joined', roomId, ...history, presence: this.presenceIn(roomId) });
  // ~ }
  // @end

  async onMessage(socket: Socket, draft: Draft): Promise<void> {
    const connection = this.#connectionOf(socket);
    checkJoined(connection, draft.roomId);
    const message = await this.#topics.publish(draft);
    connection.send({ type: 'ack', clientMessageId: draft.clientMessageId, message });
  }

  onLeave(socket: Socket, roomId: string): void {
    const connection = this.#connectionOf(socket);
    checkJoined(connection, roomId);
    this.#exit(connection, roomId);
    connection.send({ type: 'left', roomId });
  }

  /** Responses can pile up just like broadcasts. */
  afterFrame(socket: Socket): void {
    const connection = this.#connectionOf(socket);
    if (connection.bufferedBytes() > this.#context.settings.maxBufferBytes) {
      this.#giveUp(connection, CLOSE_CODES.slowReader, 'too much unread data');
    }
  }

  onClose(socket: Socket): void {
    this.#end(this.#connectionOf(socket));
    this.#bySocket.delete(socket);
  }

  health(): Record<string, unknown> {
    return {
      connections: this.#connections.size,
      rooms: this.#topics.sequencers(), // @since 7
    };
  }

  /** This server's rooms, sorted by name. */
  listRooms(): RoomSummary[] {
    // @since 7
    const known = this.#topics.rooms();
    const roomIds = new Set([...known.keys(), ...this.#rooms.roomIds]);
    return [...roomIds].sort().map((roomId) => ({
      roomId,
      users: this.presenceIn(roomId).length,
      sequenceNumber: known.get(roomId) ?? 0,
      sequencer: this.#context.servers.sequencerOf(roomId),
    }));
    // ~ return this.#rooms.roomIds.sort().map((roomId) => ({ roomId, users: this.presenceIn(roomId).length }));
    // @end
  }

  presenceIn(roomId: string): Presence[] {
    return this.#presence.everybodyIn(roomId);
  }

  // @since 7
  async messagesIn(roomId: string, after: number | undefined, limit: number): Promise<ChatMessage[]> {
    const { messages } = await this.#topics.read(roomId, after, limit);
    return messages;
  }

  onPublish(draft: Draft): Promise<ChatMessage> {
    return this.#topics.onPublish(draft);
  }

  onSubscribe(roomId: string, server: string, after: number): Excerpt {
    return this.#topics.onSubscribe(roomId, server, after);
  }

  onDeliver(messages: ChatMessage[]): boolean {
    return this.#topics.onDeliver(messages);
  }

  onPresence(server: string, version: number, presence: Presence[]): void {
    this.#presence.onPresence(server, version, presence);
  }

  /** Whether the room has members on this server. */
  isIn(roomId: string): boolean {
    return this.#rooms.membersOf(roomId).length > 0;
  }

  // @end
  /** Sends a message to everyone in the room. */
  send(message: ChatMessage): void {
    this.#context.trace.say(
      `delivers message ${message.sequenceNumber} in ${message.roomId}, from ${message.userId}`,
    );
    const text = toText({ type: 'message', message });
    // @since 7
    this.#publish(message.roomId, { text, roomId: message.roomId, message });
    // ~ this.#publish(message.roomId, { text });
    // @end
  }

  #connectionOf(socket: Socket): Connection {
    return this.#bySocket.get(socket)!;
  }

  /** Gives up on clients that have been silent for too long. */
  #sweep(): void {
    sweep([...this.#connections], this.#context.settings.presenceTimeoutMs, (silent) => {
      this.#giveUp(silent, CLOSE_CODES.heartbeatTimeout, 'no heartbeat');
    });
  }

  #enter(connection: Connection, roomId: string): void {
    if (this.#rooms.join(connection, roomId)) this.#presence.announce(connection.userId, roomId);
  }

  #exit(connection: Connection, roomId: string): void {
    if (this.#rooms.leave(connection, roomId)) this.#presence.announce(connection.userId, roomId);
  }

  #tellPresence(presence: Presence): void {
    this.#context.trace.say(`sees ${presence.userId} ${presence.status} in ${presence.roomId}`);
    const text = toText({ type: 'presence', ...presence });
    // @since 7
    this.#publish(presence.roomId, { text, roomId: presence.roomId, message: undefined });
    // ~ this.#publish(presence.roomId, { text });
    // @end
  }

  #publish(roomId: string, broadcast: Broadcast): void {
    publish(this.#rooms.membersOf(roomId), broadcast, this.#context.settings.maxBufferBytes, (slow) => {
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
      onClose(connection, this.#rooms, (userId, roomId) => {
        this.#presence.announce(userId, roomId, connection.silentMs());
      });
    } catch (error) {
      // There's no client left to tell.
      console.error(error);
    }
  }
}

/** Throws FrameError `not_joined` unless the connection is in the room. */
function checkJoined(connection: Connection, roomId: string): void {
  if (connection.roomIds.has(roomId)) return;
  throw new FrameError('not_joined', `You're not in the room "${roomId}".`);
}
