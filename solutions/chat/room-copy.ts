import { NoAnswer } from '../shared/rpc-client.ts';
import type { ChatMessage } from './message.ts';
import { OrderingBuffer } from './ordering-buffer.ts';
import { RoomLog } from './room-log.ts';
import type { Servers } from './servers.ts';

/** A copy of a room whose messages are numbered by another server. */
export class RoomCopy {
  readonly log = new RoomLog();
  readonly #roomId: string;
  readonly #sequencer: string;
  readonly #servers: Servers;
  readonly #tell: (message: ChatMessage) => void;
  readonly #buffer = new OrderingBuffer();
  #asking = false;
  #fetching: Promise<void> | undefined;

  /** @param tell called for each message, in order */
  constructor(roomId: string, sequencer: string, servers: Servers, tell: (message: ChatMessage) => void) {
    this.#roomId = roomId;
    this.#sequencer = sequencer;
    this.#servers = servers;
    this.#tell = tell;
  }

  // ANCHOR: room-copy
  /**
   * Brings the copy up to date, and subscribes to new messages. Throws NoAnswer if the sequencer doesn't
   * respond, and an Error if the next message doesn't come.
   */
  async refresh(): Promise<void> {
    // A fetch that began earlier might miss the latest message. All callers that wait for it share the next one.
    if (this.#fetching) await this.#fetching;
    this.#fetching ??= this.#fetch().finally(() => {
      this.#fetching = undefined;
    });
    await this.#fetching;
  }

  async #fetch(): Promise<void> {
    for (;;) {
      const after = this.#buffer.last;
      const { messages, sequenceNumber } = await this.#servers.subscribe(
        this.#sequencer,
        this.#roomId,
        after,
      );
      this.#take(messages);
      if (messages.length === 0 || this.#buffer.last >= sequenceNumber) return;
      // Asking again would only get the same response.
      if (this.#buffer.last <= after) throw this.#stuck(after, messages);
    }
  }

  /** Called when messages arrive. If earlier ones are missing, asks for them. */
  onDeliver(messages: readonly ChatMessage[]): void {
    this.#take(messages);
    if (this.#buffer.hasGap) void this.#askAgain();
  }

  #take(messages: readonly ChatMessage[]): void {
    for (const due of messages.flatMap((message) => this.#buffer.accept(message))) {
      this.log.append(due);
      this.log.show(due.sequenceNumber);
      this.#tell(due);
    }
  }
  // ANCHOR_END: room-copy

  /** Asks for what's missing. If that fails, the next subscription renewal asks again. */
  async #askAgain(): Promise<void> {
    if (this.#asking) return;
    this.#asking = true;
    try {
      await this.refresh();
    } catch (error) {
      // There's no client to tell.
      if (!(error instanceof NoAnswer)) console.error(error);
    } finally {
      this.#asking = false;
    }
  }

  /** Either the messages have the wrong numbers, or the buffer has a bug. */
  #stuck(after: number, messages: readonly ChatMessage[]): Error {
    const numbers = messages.map(({ sequenceNumber }) => sequenceNumber).join(', ');
    return new Error(
      `The ordering buffer of "${this.#roomId}" is stuck at ${after}. ` +
        `Asked for later messages, ${this.#sequencer} sent these numbers: ${numbers}.`,
    );
  }
}
