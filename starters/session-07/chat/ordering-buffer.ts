import type { ChatMessage } from './message.ts';

/** Puts the messages of a room in order. They can arrive twice, too early, or too late. */
export class OrderingBuffer {
  #last: number;
  readonly #held = new Map<number, ChatMessage>();

  /** @param last the number of the last message that the room already has */
  constructor(last = 0) {
    this.#last = last;
  }

  /** The number of the last message that was released. */
  get last(): number {
    return this.#last;
  }

  /** Whether any messages are waiting for one that's missing. */
  get hasGap(): boolean {
    return this.#held.size > 0;
  }

  /**
   * Accepts a message.
   *
   * @returns the messages that are next in line, in order; none if this one isn't new, or if an earlier one
   * is missing
   */
  accept(message: ChatMessage): ChatMessage[] {
    // TODO(session 7): Messages arrive in any order, and some arrive twice.
    // - Each is returned exactly once, in the order of its sequenceNumber.
    // - Each is returned as soon as all earlier ones have arrived.
    // - #last is the number of the last one that was returned.
    // - #held has only those that are still waiting.
    // Helpers: this.#last and this.#held. Return a list of ChatMessage.
    throw new Error('not implemented: ordering-buffer');
  }
}
