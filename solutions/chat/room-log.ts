import type { ChatMessage, Excerpt } from './message.ts';

/** How many messages a client gets if it doesn't say which ones it has. */
const LATEST = 50;

/** All messages of a room, in order. */
export class RoomLog {
  readonly #messages: ChatMessage[] = [];
  #shown = 0;

  /** The number of the last message, including one that isn't shown yet. 0 if there is none. */
  get lastNumber(): number {
    return this.#messages.length;
  }

  /** Adds the next message. It isn't shown yet, because a crash could undo it. */
  append(message: ChatMessage): void {
    this.#messages.push(message);
  }

  /** Shows everything up to this number. @returns the messages that weren't shown before */
  show(upTo: number): ChatMessage[] {
    const before = this.#shown;
    this.#shown = Math.max(before, Math.min(upTo, this.lastNumber));
    return this.#messages.slice(before, this.#shown);
  }

  /**
   * The messages after a given one, or the latest ones.
   *
   * @param after the number of the last message that the reader has; undefined if it has none and wants only
   * the latest
   * @param limit the maximum number of messages
   */
  read(after?: number, limit = Number.MAX_SAFE_INTEGER): Excerpt {
    const start = after ?? Math.max(0, this.#shown - LATEST);
    const end = Math.min(this.#shown, start + limit);
    return { messages: this.#messages.slice(start, end), sequenceNumber: this.#shown };
  }
}
