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

  /**
   * Receives a message. The first copy is handled, and all others get the same reply. Those that arrive while
   * the first is still being handled wait for it. A failure isn't remembered, so a later copy gets another
   * try. A copy is a message with the same id, and messages with other ids don't wait for it.
   *
   * @returns the reply; rejects with whatever `#handle` throws
   */
  async receive(message: Message): Promise<unknown> {
    // TODO(session 1): Call #handle only once for each id, and give every copy the same reply.
    // - #replies holds the promise of each reply, not the reply itself.
    // - A copy that arrives while #handle is still running waits for its reply.
    // - If #handle throws, the id is forgotten, so a later copy gets another try.
    // - Forget successful replies only through #forgetOldest, which you can call after you add an id.
    // Helpers: this.#handle(message), this.#replies, and this.#forgetOldest().
    throw new Error('not implemented: receive');
  }

  #forgetOldest(): void {
    for (const id of this.#replies.keys()) {
      if (this.#replies.size <= REMEMBERED_MESSAGES) return;
      this.#replies.delete(id);
    }
  }
}
