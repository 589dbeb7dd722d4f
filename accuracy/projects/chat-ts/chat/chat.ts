/** The chat: rooms, presence, ordering, catch-up, and the link between servers. */
import { wallClock } from '../shared/config.ts';
import { NoAnswer } from '../shared/rpc-client.ts';
import type { ChatContext, Every } from './context.ts';
import { FrameError, type ServerFrame, toText } from './frames.ts';
import {
  type ChatMessage,
  type Draft,
  type Excerpt,
  newMessage,
  type Presence,
  type RoomSummary,
} from './message.ts';
import { CLOSE_CODES, type Socket } from './web-socket.ts';

/** How many messages a client gets if it doesn't say where to begin. */
const LATEST = 50;
/** The maximum number of messages that go to another server at once. */
const BATCH = 100;
const RETRY_AFTER_MS = 1000;

interface Client {
  socket: Socket;
  rooms: Set<Room>;
  /** The last ping, or else the moment of connecting, in epoch ms. */
  lastSeen: number;
  /** The same moment, by `performance.now()`. */
  heardAt: number;
}

/** Another server that wants a room's new messages. */
interface Subscriber {
  server: string;
  /** It needs no deliveries up to this number. */
  deliveredUpTo: number;
  isDelivering: boolean;
}

/** The last presence list from another server. */
interface PeerList {
  version: number;
  /** By `performance.now()`. */
  heardAt: number;
}

class Room {
  readonly id: string;
  readonly members = new Set<Client>();
  readonly sequencer: string;
  /** Messages that are on the sequencer's disk. Number n is at index n - 1. */
  readonly messages: ChatMessage[] = [];
  /** The users who are in the room through other servers, by server. */
  readonly remotePresence = new Map<string, Presence[]>();
  /** At the sequencer: all numbered messages by `draftKey`, including those on their way to the disk. */
  readonly numbered = new Map<string, ChatMessage>();
  /** At the sequencer: the subscribers, by server. */
  readonly subscribers = new Map<string, Subscriber>();
  /** At other servers: whether the subscription is being renewed right now. */
  isRenewing = false;

  constructor(id: string, sequencer: string) {
    this.id = id;
    this.sequencer = sequencer;
  }

  get lastNumber(): number {
    return this.messages.length;
  }

  /** The messages that follow number `after`, or else the latest ones. */
  history(after: number | undefined, limit = Infinity): ChatMessage[] {
    const start = after ?? Math.max(0, this.lastNumber - Math.min(LATEST, limit));
    return this.messages.slice(start, start + limit);
  }

  /** The users who are in the room through any server. */
  presence(): Presence[] {
    return latestPerUser([this.localPresence(), ...this.remotePresence.values()].flat());
  }

  /** The users who are in the room through this server. */
  localPresence(): Presence[] {
    return latestPerUser(
      [...this.members].map(({ socket, lastSeen }) => ({
        userId: socket.userId,
        roomId: this.id,
        status: 'online',
        lastSeen,
      })),
    );
  }
}

export class Chat {
  readonly #context: ChatContext;
  readonly #clients = new Map<Socket, Client>();
  readonly #rooms = new Map<string, Room>();
  readonly #peerLists = new Map<string, PeerList>();
  /** Counts from the time of starting, so that it grows across restarts. */
  #presenceVersion = Date.now();

  constructor(context: ChatContext) {
    this.#context = context;
    for (const { message, clientMessageId } of context.records) {
      const room = this.#room(message.roomId);
      room.messages.push(message);
      room.numbered.set(draftKey(message.userId, clientMessageId), message);
    }
  }

  start(every: Every): void {
    const { heartbeatMs, subscribeMs } = this.#context.settings;
    every(heartbeatMs, () => {
      this.#dropSilentClients();
      this.#expirePeerLists();
      this.#sharePresence();
    });
    every(subscribeMs, () => {
      for (const room of this.#rooms.values()) {
        if (room.members.size > 0) void this.#renew(room);
      }
    });
  }

  // Connections

  onConnect(socket: Socket): void {
    const lastSeen = wallClock(this.#context.config);
    this.#clients.set(socket, { socket, rooms: new Set(), lastSeen, heardAt: performance.now() });
  }

  onPing(socket: Socket): void {
    const client = this.#clients.get(socket);
    if (!client) return;
    client.lastSeen = wallClock(this.#context.config);
    client.heardAt = performance.now();
    socket.send(toText({ type: 'pong' }));
  }

  onClose(socket: Socket): void {
    const client = this.#clients.get(socket);
    if (!client) return;
    this.#clients.delete(socket);
    for (const room of client.rooms) this.#removeMember(room, client);
  }

  afterFrame(socket: Socket): void {
    this.#dropIfSlow(socket);
  }

  health(): Record<string, unknown> {
    return { connections: this.#clients.size };
  }

  #dropSilentClients(): void {
    const cutoff = performance.now() - this.#context.settings.presenceTimeoutMs;
    for (const { socket, heardAt } of this.#clients.values()) {
      if (heardAt < cutoff) this.#drop(socket, CLOSE_CODES.heartbeatTimeout, 'no ping for too long');
    }
  }

  #dropIfSlow(socket: Socket): void {
    if (socket.isOpen && socket.bufferedBytes() > this.#context.settings.maxBufferBytes) {
      this.#drop(socket, CLOSE_CODES.slowReader, 'reading too slowly');
    }
  }

  /** Closes a connection, and forgets it without waiting for the client's goodbye. */
  #drop(socket: Socket, code: number, reason: string): void {
    socket.close(code, reason);
    queueMicrotask(() => this.onClose(socket));
  }

  // Rooms

  async onJoin(socket: Socket, roomId: string, after: number | undefined): Promise<void> {
    const room = this.#room(roomId);
    await this.#catchUp(room).catch(unavailable(room));
    const client = this.#clients.get(socket);
    if (!client) return;
    // Nothing is awaited between entering and queueing the history, so no message can get in between.
    this.#addMember(room, client);
    await socket.sendAndWait(
      toText({
        type: 'joined',
        roomId,
        sequenceNumber: room.lastNumber,
        messages: room.history(after),
        presence: room.presence(),
      }),
    );
  }

  onLeave(socket: Socket, roomId: string): void {
    const { room, client } = this.#membership(socket, roomId);
    this.#removeMember(room, client);
    socket.send(toText({ type: 'left', roomId }));
  }

  async onMessage(socket: Socket, draft: Draft): Promise<void> {
    const { room } = this.#membership(socket, draft.roomId);
    const message = this.#isSequencerOf(room)
      ? await this.onPublish(draft)
      : await this.#context.servers.publish(room.sequencer, draft).catch(unavailable(room));
    socket.send(toText({ type: 'ack', clientMessageId: draft.clientMessageId, message }));
  }

  async messagesIn(roomId: string, after: number | undefined, limit: number): Promise<ChatMessage[]> {
    const room = this.#room(roomId);
    await this.#catchUp(room).catch(unavailable(room));
    return room.history(after, limit);
  }

  listRooms(): RoomSummary[] {
    return [...this.#rooms.values()].map((room) => ({
      roomId: room.id,
      users: room.presence().length,
      sequenceNumber: room.lastNumber,
      sequencer: room.sequencer,
    }));
  }

  #isSequencerOf(room: Room): boolean {
    return room.sequencer === this.#context.config.nodeId;
  }

  #room(roomId: string): Room {
    let room = this.#rooms.get(roomId);
    if (!room) {
      room = new Room(roomId, this.#context.servers.sequencerOf(roomId));
      this.#rooms.set(roomId, room);
    }
    return room;
  }

  /** @throws FrameError `not_joined` */
  #membership(socket: Socket, roomId: string): { room: Room; client: Client } {
    const room = this.#rooms.get(roomId);
    const client = this.#clients.get(socket);
    if (room && client && room.members.has(client)) return { room, client };
    throw new FrameError('not_joined', `Join ${roomId} first.`);
  }

  #addMember(room: Room, client: Client): void {
    client.rooms.add(room);
    this.#changePresence(room, () => room.members.add(client));
    this.#sharePresence();
  }

  #removeMember(room: Room, client: Client): void {
    client.rooms.delete(room);
    this.#changePresence(room, () => room.members.delete(client));
    this.#sharePresence();
  }

  /** Adds each message that is the room's next one, and sends it to the members. */
  #addMessages(room: Room, messages: ChatMessage[]): void {
    for (const message of messages) {
      if (message.sequenceNumber !== room.lastNumber + 1) continue;
      room.messages.push(message);
      this.#broadcast(room, { type: 'message', message });
    }
  }

  #broadcast(room: Room, ...frames: ServerFrame[]): void {
    for (const text of frames.map(toText)) {
      for (const { socket } of room.members) socket.send(text);
    }
    // Dropping a client causes a broadcast of its own, so it comes last.
    for (const { socket } of room.members) this.#dropIfSlow(socket);
  }

  // Presence

  presenceIn(roomId: string): Presence[] {
    return this.#rooms.get(roomId)?.presence() ?? [];
  }

  onPresence(server: string, version: number, presence: Presence[]): void {
    const last = this.#peerLists.get(server);
    if (last && version <= last.version) return;
    this.#peerLists.set(server, { version, heardAt: performance.now() });
    this.#setRemotePresence(server, presence);
  }

  #expirePeerLists(): void {
    const cutoff = performance.now() - this.#context.settings.presenceTimeoutMs;
    for (const [server, { heardAt }] of this.#peerLists) {
      if (heardAt < cutoff) this.#setRemotePresence(server, []);
    }
  }

  #setRemotePresence(server: string, presence: Presence[]): void {
    const byRoom = Map.groupBy(presence, ({ roomId }) => this.#room(roomId));
    for (const room of this.#rooms.values()) {
      this.#changePresence(room, () => room.remotePresence.set(server, byRoom.get(room) ?? []));
    }
  }

  #sharePresence(): void {
    const { servers } = this.#context;
    const presence = [...this.#rooms.values()].flatMap((room) => room.localPresence());
    const version = ++this.#presenceVersion;
    for (const server of servers.names) servers.tellPresence(server, version, presence).catch(ignoreNoAnswer);
  }

  /** Makes a change, and tells the room's members who came or went because of it. */
  #changePresence(room: Room, change: () => void): void {
    const before = room.presence();
    change();
    const after = room.presence();
    this.#broadcast(
      room,
      ...without(after, before).map((user): ServerFrame => ({ type: 'presence', ...user })),
      ...without(before, after).map(
        (user): ServerFrame => ({ type: 'presence', ...user, status: 'offline' }),
      ),
    );
  }

  // Rooms that this server numbers

  /** Numbers a draft unless it's a repeat, and returns its message once that is on disk. */
  async onPublish(draft: Draft): Promise<ChatMessage> {
    const { config, journal } = this.#context;
    const room = this.#room(draft.roomId);
    const key = draftKey(draft.userId, draft.clientMessageId);
    let message = room.numbered.get(key);
    if (!message) {
      message = newMessage(draft, room.numbered.size + 1, wallClock(config));
      room.numbered.set(key, message);
      journal.append({ message, clientMessageId: draft.clientMessageId });
    }
    // Syncs resolve in the order of the calls, so messages are added in the order of their numbers.
    await journal.sync();
    this.#addMessages(room, [message]);
    for (const subscriber of room.subscribers.values()) void this.#deliver(room, subscriber);
    return message;
  }

  onSubscribe(roomId: string, server: string, after: number): Excerpt {
    const room = this.#room(roomId);
    if (!room.subscribers.has(server)) {
      room.subscribers.set(server, { server, deliveredUpTo: room.lastNumber, isDelivering: false });
    }
    return { messages: room.history(after, BATCH), sequenceNumber: room.lastNumber };
  }

  /** Sends a subscriber the new messages, one request at a time. After a failure, it has to subscribe again. */
  async #deliver(room: Room, subscriber: Subscriber): Promise<void> {
    if (subscriber.isDelivering) return;
    subscriber.isDelivering = true;
    try {
      while (subscriber.deliveredUpTo < room.lastNumber) {
        const batch = room.history(subscriber.deliveredUpTo, BATCH);
        await this.#context.servers.deliver(subscriber.server, batch);
        subscriber.deliveredUpTo += batch.length;
      }
    } catch (error) {
      ignoreNoAnswer(error);
      room.subscribers.delete(subscriber.server);
    } finally {
      subscriber.isDelivering = false;
    }
  }

  // Rooms that another server numbers

  onDeliver(messages: ChatMessage[]): boolean {
    const last = messages.at(-1);
    if (!last) return true;
    const room = this.#rooms.get(last.roomId);
    if (!room || room.members.size === 0) return false;
    this.#addMessages(room, messages);
    if (room.lastNumber < last.sequenceNumber) void this.#renew(room);
    return true;
  }

  /**
   * Subscribes to another server's room, and brings our copy up to date.
   *
   * @throws NoAnswer
   */
  async #catchUp(room: Room): Promise<void> {
    if (this.#isSequencerOf(room)) return;
    let excerpt: Excerpt;
    do {
      excerpt = await this.#context.servers.subscribe(room.sequencer, room.id, room.lastNumber);
      this.#addMessages(room, excerpt.messages);
    } while (room.lastNumber < excerpt.sequenceNumber);
  }

  /** Catches up in the background. If that fails, the timer tries again. */
  async #renew(room: Room): Promise<void> {
    if (room.isRenewing) return;
    room.isRenewing = true;
    await this.#catchUp(room).catch(ignoreNoAnswer);
    room.isRenewing = false;
  }
}

/** What identifies a draft within its room. */
function draftKey(userId: string, clientMessageId: string): string {
  return JSON.stringify([userId, clientMessageId]);
}

/** A handler for `catch` that turns NoAnswer into `room_unavailable`. */
function unavailable(room: Room): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof NoAnswer)) throw error;
    throw new FrameError('room_unavailable', `Can't reach ${room.sequencer}.`, {
      retryAfterMs: RETRY_AFTER_MS,
    });
  };
}

/** For requests in the background, whose loss a later one makes up for. */
function ignoreNoAnswer(error: unknown): void {
  if (!(error instanceof NoAnswer)) console.error(error);
}

/** Keeps each user's most recent entry. */
function latestPerUser(entries: Presence[]): Presence[] {
  const latest = new Map<string, Presence>();
  for (const entry of entries) {
    const known = latest.get(entry.userId);
    if (!known || entry.lastSeen > known.lastSeen) latest.set(entry.userId, entry);
  }
  return [...latest.values()];
}

/** The entries whose users aren't among `others`. */
function without(entries: Presence[], others: Presence[]): Presence[] {
  const userIds = new Set(others.map(({ userId }) => userId));
  return entries.filter(({ userId }) => !userIds.has(userId));
}
