import { type Config, wallClock } from '../shared/config.ts';
import type { ChatContext } from './context.ts';
import { type ChatMessage, type Draft, newMessage } from './message.ts';

/** How topics reach the server's own clients. */
export interface Audience {
  /** Sends a message to everyone in the room. */
  send(message: ChatMessage): void;
}

/** The rooms as topics. Messages are numbered and passed on, but not stored. */
export class Topics {
  readonly #config: Config;
  readonly #audience: Audience;
  readonly #last = new Map<string, number>();

  constructor({ config }: ChatContext, audience: Audience) {
    this.#config = config;
    this.#audience = audience;
  }

  /** The number of the room's last message, or 0 if there is none. */
  lastNumber(roomId: string): number {
    return this.#last.get(roomId) ?? 0;
  }

  /** Gives a message the room's next number, and sends it to everyone in the room. */
  async publish(draft: Draft): Promise<ChatMessage> {
    const message = newMessage(draft, this.lastNumber(draft.roomId) + 1, wallClock(this.#config));
    this.#last.set(draft.roomId, message.sequenceNumber);
    this.#audience.send(message);
    return message;
  }
}
