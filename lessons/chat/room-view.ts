import type { Frame, UncheckedJson } from '../../src/verify/authoring.ts';
import type { ChatMessage } from './message.ts';

export interface Presence {
  userId: string;
  roomId: string;
  status: 'online' | 'offline';
  /** Epoch ms. */
  lastSeen: number;
}

/** What one client saw of one room, in order: the history that came with `joined`, and then everything after it. */
export class RoomView {
  readonly messages: ChatMessage[] = [];
  /** The statuses of other users and of the client itself, from `joined` and `presence` frames. */
  readonly presence: Presence[] = [];
  /** The number just before that of the first message that the client should see. */
  before: number | undefined;
  #hasJoined = false;

  /** @param after the number that the client sent as `after` when it joined */
  joined(body: UncheckedJson, after: number | undefined): void {
    const history: ChatMessage[] = Array.isArray(body.messages) ? body.messages : [];
    this.before ??= after ?? (history[0]?.sequenceNumber ?? body.sequenceNumber + 1) - 1;
    // The history of a second join can repeat what the client already has.
    const has = this.#hasJoined ? this.before + this.messages.length : -Infinity;
    const isRepeat = (message: ChatMessage) => message?.sequenceNumber <= has;
    this.messages.push(...history.filter((message) => !isRepeat(message)));
    this.#hasJoined = true;
    if (Array.isArray(body.presence)) this.presence.push(...body.presence);
  }

  /** A user's status changes that the client saw, in order. */
  statusesOf(userId: string): string[] {
    return this.presence.filter((each) => each?.userId === userId).map(({ status }) => status);
  }
}

/** Everything a client saw, by room. Each look reads only the frames that are new. */
export class Views {
  readonly #rooms = new Map<string, RoomView>();
  readonly #frames: readonly Frame[];
  /** By room: the `after` of each join that has no response yet, in order. */
  readonly #requested = new Map<string, (number | undefined)[]>();
  #read = 0;

  constructor(frames: readonly Frame[]) {
    this.#frames = frames;
  }

  asked(roomId: string, after: number | undefined): void {
    this.#requested.set(roomId, [...(this.#requested.get(roomId) ?? []), after]);
  }

  of(roomId: string): RoomView {
    for (; this.#read < this.#frames.length; this.#read++) this.#handle(this.#frames[this.#read]!.body);
    return this.#room(roomId);
  }

  #handle(body: UncheckedJson): void {
    if (body?.type === 'joined')
      this.#room(body.roomId).joined(body, this.#requested.get(body.roomId)?.shift());
    if (body?.type === 'message') this.#room(body.message?.roomId).messages.push(body.message);
    if (body?.type === 'presence') this.#room(body.roomId).presence.push(body);
  }

  #room(roomId: string): RoomView {
    const view = this.#rooms.get(roomId) ?? new RoomView();
    this.#rooms.set(roomId, view);
    return view;
  }
}
