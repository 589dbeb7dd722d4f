import type { Config } from '../shared/config.ts';
import { NoAnswer, RpcClient } from '../shared/rpc-client.ts';
import type { Trace } from '../shared/trace.ts';
import type { ChatMessage, Draft, Excerpt, Presence } from './message.ts';
import { buildRing, type Point, sequencerOf } from './ring.ts';

/**
 * The other servers, and what this one can request from them. Each request throws NoAnswer if the other server
 * refuses or doesn't respond.
 */
export class Servers {
  readonly names: readonly string[];
  readonly #nodeId: string;
  readonly #ring: Point[];
  readonly #client: RpcClient;
  readonly #timeoutMs: number;

  /** @param timeoutMs how long to wait for a response */
  constructor(config: Config, trace: Trace, timeoutMs: number) {
    this.names = [...config.peers.keys()];
    this.#nodeId = config.nodeId;
    this.#ring = buildRing([config.nodeId, ...this.names]);
    this.#client = new RpcClient(config, trace);
    this.#timeoutMs = timeoutMs;
  }

  /** The server that numbers the room's messages, which can be this one. */
  sequencerOf(roomId: string): string {
    return sequencerOf(this.#ring, roomId);
  }

  /** Asks another server to number a message. Even after a NoAnswer, it might have done that. */
  async publish(to: string, draft: Draft): Promise<ChatMessage> {
    return (await this.#call<{ message: ChatMessage }>(to, '/_publish', draft)).message;
  }

  /** Asks for a room's messages after a given one, and subscribes to all new ones. */
  subscribe(to: string, roomId: string, after: number): Promise<Excerpt> {
    return this.#call(to, '/_subscribe', { roomId, server: this.#nodeId, after });
  }

  /** Delivers messages from a room, in order. */
  async deliver(to: string, messages: ChatMessage[]): Promise<void> {
    await this.#call(to, '/_deliver', { messages });
  }

  /**
   * Tells another server who is in which room here.
   *
   * @param version higher for each new list, so that an older one can't replace it
   */
  async tellPresence(to: string, version: number, presence: Presence[]): Promise<void> {
    await this.#call(to, '/_presence', { server: this.#nodeId, version, presence });
  }

  async #call<Reply>(to: string, path: string, body: unknown): Promise<Reply> {
    const answer = await this.#client.post(to, path, body, this.#timeoutMs);
    if (answer.status === 200) return answer.body;
    throw new NoAnswer(`${to} responded with ${answer.status}: ${answer.body?.message}`);
  }
}
