import { type Config, wallClock } from '../shared/config.ts';
import { NoAnswer } from '../shared/rpc-client.ts';
import type { ChatContext } from './context.ts';
import { FrameError } from './frames.ts';
import type { Journal } from './journal.ts';
import type { ChatMessage, Draft, Excerpt } from './message.ts';
import { NumberedRoom } from './numbered-room.ts';
import { RoomCopy } from './room-copy.ts';
import { sequence } from './sequence.ts';
import type { Servers } from './servers.ts';
import { BATCH, Subscriber } from './subscriber.ts';

/** How long a client should wait before it tries again, in ms. */
const RETRY_AFTER_MS = 1000;

/** How topics reach the server's own clients. */
export interface Audience {
  /** Whether the room has members. */
  isIn(roomId: string): boolean;
  /** Sends a message to everyone in the room. */
  send(message: ChatMessage): void;
}

/** The rooms as topics: a publisher doesn't know who has subscribed, or on which server. */
export class Topics {
  readonly #config: Config;
  readonly #journal: Journal;
  readonly #servers: Servers;
  readonly #audience: Audience;
  readonly #numbered = new Map<string, NumberedRoom>();
  readonly #copies = new Map<string, RoomCopy>();
  /** By room, then by server. */
  readonly #subscribers = new Map<string, Map<string, Subscriber>>();

  constructor({ config, journal, records, servers }: ChatContext, audience: Audience) {
    this.#config = config;
    this.#journal = journal;
    this.#servers = servers;
    this.#audience = audience;
    for (const record of records) this.#numberedRoom(record.message.roomId).remember(record);
  }

  /** For each room that this server knows about, the server that numbers its messages. */
  sequencers(): Record<string, string> {
    const roomIds = [...this.rooms().keys()];
    return Object.fromEntries(roomIds.map((roomId) => [roomId, this.#servers.sequencerOf(roomId)]));
  }

  /** For each room that this server knows about, the number of the last message that it has. */
  rooms(): Map<string, number> {
    const known = [...this.#numbered, ...this.#copies];
    return new Map(known.map(([roomId, { log }]) => [roomId, log.read().sequenceNumber]));
  }

  // ANCHOR: publish-topic
  /** Sends a message to a room. Throws FrameError `room_unavailable` if it might not have been sent. */
  async publish(draft: Draft): Promise<ChatMessage> {
    const sequencer = this.#servers.sequencerOf(draft.roomId);
    if (sequencer === this.#config.nodeId) return this.onPublish(draft);
    return orUnavailable(this.#servers.publish(sequencer, draft));
  }

  /** Numbers a message from one of this server's clients, or from `POST /_publish`. */
  async onPublish(draft: Draft): Promise<ChatMessage> {
    const room = this.#numberedRoom(draft.roomId);
    const message = await sequence(room, draft, wallClock(this.#config));
    for (const shown of room.log.show(message.sequenceNumber)) this.#audience.send(shown);
    for (const subscriber of this.#subscribersOf(draft.roomId).values()) subscriber.push();
    return message;
  }
  // ANCHOR_END: publish-topic

  /**
   * The messages in a room so far.
   *
   * @param after the number of the last message that the reader has; undefined to get only the latest ones
   * @throws FrameError `room_unavailable` if the room's sequencer can't be reached
   */
  async read(roomId: string, after?: number, limit?: number): Promise<Excerpt> {
    if (this.#servers.sequencerOf(roomId) === this.#config.nodeId) {
      return this.#numbered.get(roomId)?.log.read(after, limit) ?? { messages: [], sequenceNumber: 0 };
    }
    const copy = this.#copy(roomId);
    await orUnavailable(copy.refresh());
    return copy.log.read(after, limit);
  }

  /** Handles `POST /_subscribe`: another server wants the messages after a given one, and all new ones. */
  onSubscribe(roomId: string, server: string, after: number): Excerpt {
    const { log } = this.#numberedRoom(roomId);
    const excerpt = log.read(after, BATCH);
    const subscribers = this.#subscribersOf(roomId);
    subscribers.get(server)?.end();
    const subscriber = new Subscriber(server, log, after + excerpt.messages.length, this.#servers);
    subscribers.set(server, subscriber);
    return excerpt;
  }

  /** Handles `POST /_deliver`. @returns false if a room has no members on this server anymore */
  onDeliver(messages: readonly ChatMessage[]): boolean {
    const byRoom = Map.groupBy(messages, ({ roomId }) => roomId);
    for (const [roomId, ofRoom] of byRoom) this.#copies.get(roomId)?.onDeliver(ofRoom);
    return [...byRoom.keys()].every((roomId) => this.#audience.isIn(roomId));
  }

  /** Renews the subscriptions that are still needed, because a sequencer might have lost them. */
  async renew(): Promise<void> {
    const wanted = [...this.#copies].filter(([roomId]) => this.#audience.isIn(roomId));
    await Promise.all(wanted.map(([, copy]) => orUnavailable(copy.refresh()).catch(ignoreUnavailable)));
  }

  #numberedRoom(roomId: string): NumberedRoom {
    const room = this.#numbered.get(roomId) ?? new NumberedRoom(this.#journal);
    this.#numbered.set(roomId, room);
    return room;
  }

  #copy(roomId: string): RoomCopy {
    const tell = (message: ChatMessage) => this.#audience.send(message);
    const made = () => new RoomCopy(roomId, this.#servers.sequencerOf(roomId), this.#servers, tell);
    const copy = this.#copies.get(roomId) ?? made();
    this.#copies.set(roomId, copy);
    return copy;
  }

  /** The servers that still want the room's messages. */
  #subscribersOf(roomId: string): Map<string, Subscriber> {
    const subscribers = this.#subscribers.get(roomId) ?? new Map<string, Subscriber>();
    this.#subscribers.set(roomId, subscribers);
    for (const [server, subscriber] of subscribers) if (subscriber.ended) subscribers.delete(server);
    return subscribers;
  }
}

async function orUnavailable<Answer>(asked: Promise<Answer>): Promise<Answer> {
  try {
    return await asked;
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    const message = `The server that numbers this room's messages can't be reached: ${error.message}.`;
    throw new FrameError('room_unavailable', message, { retryAfterMs: RETRY_AFTER_MS });
  }
}

function ignoreUnavailable(error: unknown): void {
  if (!(error instanceof FrameError)) throw error;
}
