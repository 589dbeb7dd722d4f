// A room's messages, from number 1 on. The sequencer has the original, and other servers keep a mirror.

import { randomUUID } from 'node:crypto';
import { node } from '../shared/env.ts';
import { post } from '../shared/http.ts';
import type { Journal } from '../shared/journal.ts';
import { isCount } from '../shared/json.ts';
import { type Draft, isListOf, isMessage, type Message } from './model.ts';
import { settings, wallClock } from './settings.ts';

const BATCH = 100;

export type Numbered = { clientMessageId: string; message: Message };

export abstract class Feed {
  /** Only messages that are on the sequencer's disk, so anybody may see them. */
  readonly messages: Message[] = [];
  onMessage: (message: Message) => void = () => {};

  /** Resolves to undefined if the sequencer can't be reached. */
  abstract publish(draft: Draft): Promise<Message | undefined>;

  /** Brings `messages` up to date. Resolves to false if the sequencer can't be reached. */
  abstract refresh(): Promise<boolean>;

  protected release(message: Message): void {
    this.messages.push(message);
    this.onMessage(message);
  }
}

type Subscription = { sent: number; busy: boolean };

export class Original extends Feed {
  readonly #journal: Journal<Numbered>;
  /** Includes messages that are still on their way to the disk, so its size is the last number given out. */
  readonly #numbered = new Map<string, Message>();
  readonly #subscriptions = new Map<string, Subscription>();

  constructor(journal: Journal<Numbered>) {
    super();
    this.#journal = journal;
  }

  restore({ clientMessageId, message }: Numbered): void {
    this.#numbered.set(JSON.stringify([message.userId, clientMessageId]), message);
    this.messages.push(message);
  }

  async refresh(): Promise<boolean> {
    return true;
  }

  async publish({ clientMessageId, ...fields }: Draft): Promise<Message> {
    const key = JSON.stringify([fields.userId, clientMessageId]);
    let message = this.#numbered.get(key);
    if (!message) {
      message = {
        id: randomUUID(),
        ...fields,
        timestamp: wallClock(),
        sequenceNumber: this.#numbered.size + 1,
      };
      this.#numbered.set(key, message);
      this.#journal.append({ clientMessageId, message });
    }
    // A repeat waits, too, because the first attempt may not have reached the disk yet.
    await this.#journal.synced();
    if (message.sequenceNumber > this.messages.length) this.release(message);
    for (const [server, subscription] of this.#subscriptions) void this.#deliver(server, subscription);
    return message;
  }

  subscribe(server: string, after: number): { messages: Message[]; sequenceNumber: number } {
    const sequenceNumber = this.messages.length;
    if (!this.#subscriptions.has(server))
      this.#subscriptions.set(server, { sent: sequenceNumber, busy: false });
    return { messages: this.messages.slice(after, after + BATCH), sequenceNumber };
  }

  async #deliver(server: string, subscription: Subscription): Promise<void> {
    if (subscription.busy) return;
    subscription.busy = true;
    while (subscription.sent < this.messages.length) {
      const messages = this.messages.slice(subscription.sent, subscription.sent + BATCH);
      subscription.sent += messages.length;
      if (!(await post(server, '/_deliver', { messages }, settings.publishTimeoutMs))) {
        this.#subscriptions.delete(server);
        return;
      }
    }
    subscription.busy = false;
  }
}

export class Mirror extends Feed {
  readonly #roomId: string;
  readonly #sequencer: string;
  readonly #early = new Map<number, Message>();
  #repairing = false;

  constructor(roomId: string, sequencer: string) {
    super();
    this.#roomId = roomId;
    this.#sequencer = sequencer;
  }

  async publish(draft: Draft): Promise<Message | undefined> {
    const reply = await post(this.#sequencer, '/_publish', draft, settings.publishTimeoutMs);
    return isMessage(reply?.message) ? reply.message : undefined;
  }

  async refresh(): Promise<boolean> {
    while (true) {
      const request = { roomId: this.#roomId, server: node.id, after: this.messages.length };
      const reply = await post(this.#sequencer, '/_subscribe', request, settings.publishTimeoutMs);
      if (!reply || !isListOf(reply.messages, isMessage) || !isCount(reply.sequenceNumber)) return false;
      for (const message of reply.messages) this.#insert(message);
      if (this.messages.length >= reply.sequenceNumber) return true;
      if (this.messages.length === request.after) return false;
    }
  }

  async accept(messages: Message[]): Promise<void> {
    for (const message of messages) this.#insert(message);
    if (this.#early.size === 0 || this.#repairing) return;
    this.#repairing = true;
    await this.refresh();
    this.#repairing = false;
  }

  #insert(message: Message): void {
    if (message.sequenceNumber > this.messages.length) this.#early.set(message.sequenceNumber, message);
    while (true) {
      const next = this.#early.get(this.messages.length + 1);
      if (!next) return;
      this.#early.delete(next.sequenceNumber);
      this.release(next);
    }
  }
}
