import type { Message } from './messages.ts';

/** Handles a message, and returns the reply. Throws if it can't. */
export type Handle = (message: Message) => Promise<unknown>;

/** How many messages to remember. Memory is finite, so a late copy of an older message is handled again. */
const REMEMBERED_MESSAGES = 10_000;

/** Handles every message only once, no matter how many copies of it arrive. */
export class Inbox {
  readonly #handle: Handle;
  /** The promise of each reply, by message id. Oldest first. */
  readonly #replies = new Map<string, Promise<unknown>>();

  constructor(handle: Handle) {
    this.#handle = handle;
  }

  // ANCHOR: receive
  /**
   * Receives a message. The first copy is handled, and all others get the same reply. Those that arrive while
   * the first is still being handled wait for it. A failure isn't remembered, so a later copy gets another
   * try. A copy is a message with the same id, and messages with other ids don't wait for it.
   *
   * @returns the reply; rejects with whatever `#handle` throws
   */
  async receive(message: Message): Promise<unknown> {
    // @exercise 1 receive
    const known = this.#replies.get(message.id);
    if (known !== undefined) return known;
    // Store the promise before awaiting anything. Otherwise, two copies could both find nothing here.
    const reply = this.#handle(message);
    this.#replies.set(message.id, reply);
    this.#forgetOldest();
    try {
      return await reply;
    } catch (error) {
      this.#replies.delete(message.id);
      throw error;
    }
  }
  // ANCHOR_END: receive

  #forgetOldest(): void {
    for (const id of this.#replies.keys()) {
      if (this.#replies.size <= REMEMBERED_MESSAGES) return;
      this.#replies.delete(id);
    }
  }
}
