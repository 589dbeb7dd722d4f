import { runs } from '../../src/systems/chat/frames.ts';
import type { Trial } from '../../src/verify/check.ts';
import { ChatClient } from './client.ts';
import type { ChatMessage } from './message.ts';

/** How long a talker waits before it tries again, ms. */
const PAUSE_MS = 100;
/** How long a talker waits for a response before it resends the message with the same id, ms. */
const RESPONSE_WITHIN_MS = 2_000;

/**
 * A well-behaved client. It repeats whatever isn't acknowledged, with the same clientMessageId. When its connection ends,
 * it comes back and asks for what it missed.
 */
export class Talker {
  readonly user: string;
  readonly room: string;
  /** The acknowledged messages, in the order in which they were sent. */
  readonly acknowledged: ChatMessage[] = [];
  /** All messages that it has received from the room, over all its connections. */
  readonly shown: ChatMessage[] = [];
  /** How many times it has resent a message. */
  repeats = 0;
  readonly #trial: Trial;
  readonly #servers: readonly string[];
  #client: ChatClient | undefined;
  #read = 0;
  #lives = 0;
  #stopped = false;

  /** @param servers the servers to try, in order of preference */
  constructor(trial: Trial, user: string, room: string, servers: readonly string[]) {
    this.#trial = trial;
    this.user = user;
    this.room = room;
    this.#servers = servers;
  }

  get last(): number {
    return this.shown.at(-1)?.sequenceNumber ?? 0;
  }

  /** Sends messages until it's told to stop, and then keeps reading until `upTo` is called. */
  async talk(pauseMs: number): Promise<void> {
    for (let n = 1; !this.#stopped; n++) {
      await this.say(`${this.user} ${n}`);
      await this.#trial.elapse(pauseMs);
    }
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Sends a message again and again until it's acknowledged. */
  async say(content: string): Promise<ChatMessage> {
    const id = this.#trial.unique('m');
    for (let attempt = 0; ; attempt++) {
      if (attempt > 0) this.repeats++;
      const message = await this.#sayOnce(content, id);
      if (message === undefined) {
        await this.#trial.elapse(PAUSE_MS);
        continue;
      }
      this.acknowledged.push(message);
      return message;
    }
  }

  /** Waits until all messages up to this number have arrived, no matter how many connections that takes. */
  async upTo(last: number): Promise<void> {
    await this.#trial.eventually(
      `${this.user} gets the messages of ${this.room} up to ${last}`,
      async () => {
        await this.#connected();
        this.#take();
        return this.last >= last;
      },
      {
        withinMs: 15_000,
        seen: () => `it got ${this.#shownNumbers()}`,
        about: { nodes: [this.user], values: [this.room] },
      },
    );
  }

  async #sayOnce(content: string, id: string): Promise<ChatMessage | undefined> {
    const client = await this.#connected();
    if (client === undefined) return undefined;
    const from = client.socket.frames.length;
    client.post(this.room, content, id);
    const until = performance.now() + this.#trial.patience(RESPONSE_WITHIN_MS);
    while (!client.socket.ended && performance.now() < until) {
      const frames = client.socket.frames.slice(from);
      const ack = frames.find(({ body }) => body?.type === 'ack' && body.clientMessageId === id);
      if (ack) return ack.body.message;
      const error = frames.find(({ body }) => body?.type === 'error');
      if (error) return this.#expectUnavailable(error.body);
      await this.#trial.elapse(5);
    }
    return undefined;
  }

  #expectUnavailable(error: any): undefined {
    this.#trial.expect(error.code === 'room_unavailable', {
      expected: `a message from ${this.user} to ${this.room} is acknowledged, or refused because the room is unavailable for a while`,
      seen: `error ${error.code}: ${error.message}`,
    });
  }

  /** Returns a connection that is in the room, or undefined if it can't get one right now. */
  async #connected(): Promise<ChatClient | undefined> {
    this.#take();
    if (this.#client && !this.#client.socket.ended) return this.#client;
    this.#client = undefined;
    for (const server of this.#servers) {
      const name = this.#lives === 0 ? this.user : `${this.user}/${this.#lives + 1}`;
      const client = await ChatClient.tryConnect(this.#trial, server, this.user, { name });
      if (client === undefined || !(await client.tryJoin(this.room, this.last))) continue;
      this.#lives++;
      this.#read = 0;
      this.#client = client;
      return client;
    }
    return undefined;
  }

  /** Records the new messages from its connection. Each must have the next number. */
  #take(): void {
    const { messages } = this.#client?.view(this.room) ?? { messages: [] };
    for (; this.#read < messages.length; this.#read++) {
      const message = messages[this.#read]!;
      this.#trial.expect(message.sequenceNumber === this.last + 1, {
        expected: `${this.#client!.who} gets number ${this.last + 1} of ${this.room} next, over whichever connection`,
        seen: `number ${message.sequenceNumber}`,
        damage: `${this.user} gets message ${message.sequenceNumber} of ${this.room} when message ${this.last + 1} is next`,
        about: { nodes: [this.#client!.socket.name], values: [message.content] },
        evidence: [`over all its connections, it got ${this.#shownNumbers()}`],
      });
      this.shown.push(message);
    }
  }

  #shownNumbers(): string {
    return runs(this.shown.map(({ sequenceNumber }) => sequenceNumber));
  }
}

/**
 * Expects all clients to have seen the same messages, and each acknowledged message to be in the history
 * once, with the number from its ack.
 */
export function expectOneTruth(
  trial: Trial,
  talkers: readonly Talker[],
  history: readonly ChatMessage[],
): void {
  for (const talker of talkers) {
    for (const [index, message] of talker.shown.entries()) {
      trial.expect(message.id === history[index]?.id, () => ({
        expected: `number ${index + 1} of ${talker.room} is the same for ${talker.user} as in the history`,
        seen: `${talker.user} got: "${message.content}", history: "${history[index]?.content}"`,
        about: { nodes: [talker.user], values: [message.content, history[index]?.content] },
      }));
    }
    for (const { sequenceNumber, id, content } of talker.acknowledged) {
      const kept = history[sequenceNumber - 1];
      trial.expect(kept?.id === id, {
        expected: `"${content}", acknowledged as number ${sequenceNumber}, is number ${sequenceNumber} of ${talker.room}`,
        seen: kept ? `"${kept.content}" is` : `the history ends at ${history.length}`,
        damage: `"${content}" was acknowledged, and then ${history.some((each) => each.id === id) ? 'got another number' : 'lost'}`,
        about: { values: [content, kept?.content] },
      });
    }
  }
  const isSame = (one: ChatMessage, other: ChatMessage) =>
    one.userId === other.userId && one.content === other.content;
  for (const message of history) {
    const first = history.find((other) => isSame(other, message))!;
    trial.expect(first === message, {
      expected: 'a message that was sent again with the same clientMessageId exists once',
      seen: `"${message.content}" is in the history as #${first.sequenceNumber} and as #${message.sequenceNumber}`,
      damage: `"${message.content}" was said once, and shows up twice`,
      about: { values: [message.content] },
    });
  }
}
