import type { ChatMessage } from './message.ts';
import type { Socket } from './web-socket.ts';

/** Something to send to everyone in a room. It's converted to text only once, not for each member. */
export interface Broadcast {
  text: string;
  // @since 7
  roomId: string;
  /** The message it contains, if any. */
  message: ChatMessage | undefined;
  // @end
}

/** A user's connection. A user can have several. */
export class Connection {
  readonly userId: string;
  /** The rooms that it has joined. */
  readonly roomIds = new Set<string>();
  readonly #socket: Socket;
  #lastHeard = performance.now();
  // @since 7
  /** How many histories are being read or sent. */
  #catchingUp = 0;
  #isSendingHistory = false;
  /** How many broadcasts were already held back when the server began to send the history. */
  #heldBefore = 0;
  #held: Broadcast[] = [];
  // @end

  constructor(userId: string, socket: Socket) {
    this.userId = userId;
    this.#socket = socket;
  }

  /** Call this whenever the client sends a `ping`. */
  heard(): void {
    this.#lastHeard = performance.now();
  }

  /** Time since the last `ping`, in ms. */
  silentMs(): number {
    return performance.now() - this.#lastHeard;
  }

  /** How many bytes are waiting to be sent. */
  bufferedBytes(): number {
    // @since 7
    // A long history isn't the client's fault, so count only what arrived while it was being sent.
    if (this.#isSendingHistory) {
      return this.#held.slice(this.#heldBefore).reduce((sum, { text }) => sum + Buffer.byteLength(text), 0);
    }
    if (this.#catchingUp > 0) return 0;
    // @end
    return this.#socket.bufferedBytes();
  }

  /** Sends a frame to this client alone. */
  send(frame: unknown): void {
    this.#socket.send(JSON.stringify(frame));
  }

  /** Sends this client a broadcast. */
  sendLive(broadcast: Broadcast): void {
    // @since 7
    // Hold broadcasts back while a history is on its way.
    if (this.#catchingUp > 0) {
      this.#held.push(broadcast);
      return;
    }
    // @end
    this.#socket.send(broadcast.text);
  }

  // @since 7
  /** Starts holding back broadcasts. */
  hold(): void {
    this.#catchingUp++;
  }

  /** Drops everything that was held back for a room that the client failed to join. */
  discard(roomId: string): void {
    this.#held = this.#held.filter((broadcast) => broadcast.roomId !== roomId);
  }

  /** Sends a history, and resolves when it has left this process. */
  async sendHistory(frame: unknown): Promise<void> {
    this.#heldBefore = this.#held.length;
    this.#isSendingHistory = true;
    await this.#socket.sendAndWait(JSON.stringify(frame));
    this.#isSendingHistory = false;
  }

  /**
   * Called when a history has been sent, or won't be. Once no other history is pending, sends what was held
   * back, except for messages that were in a history.
   *
   * @param sequenceNumber the history's own `sequenceNumber`, or 0 if it couldn't be read
   */
  release(roomId: string, sequenceNumber: number): void {
    this.#catchingUp--;
    this.#held = this.#held.filter(
      ({ message }) => message?.roomId !== roomId || message.sequenceNumber > sequenceNumber,
    );
    if (this.#catchingUp > 0) return;
    for (const { text } of this.#held) this.#socket.send(text);
    this.#held = [];
  }
  // @end

  close(code: number, reason: string): void {
    this.#socket.close(code, reason);
  }
}
