import { now } from './clock.ts';
import type { ProxyMessage } from './protocol.ts';

const MAX_MESSAGES = 5_000;
const MAX_TEXT_BYTES = 4_096;

/** The total limit for all recorded bodies, in characters. The proxy's container has little memory. */
const MAX_TEXT_IN_ALL = 8 * 1024 * 1024;

/** Limits how much a request for messages returns, to make polling cheap. */
export interface Preview {
  /** How many messages. */
  most: number;
  /** How many characters of each body. */
  text: number;
  /** The `seq` of earlier messages to return again, because they might have changed. */
  also: number[];
}

/** The fields of a message that has no response yet, and that no fault has affected. */
export const noResponseYet = () =>
  ({
    respondedAt: null,
    returnedAt: null,
    status: null,
    response: null,
    outcome: 'waiting',
    delayMs: 0,
    faults: [],
  }) satisfies Partial<ProxyMessage>;

/** The most recent messages between the nodes, in a ring buffer that limits memory use. */
export class MessageRecord {
  readonly #ring: ProxyMessage[] = [];
  #last = 0;
  #oldest = 1;
  #text = 0;

  /** Adds a message that has just been sent. The exchange fills in the rest as it happens. */
  enter(
    sent: Pick<ProxyMessage, 'from' | 'to' | 'method' | 'path'>,
    body: Buffer,
    sentAt = now(),
  ): ProxyMessage {
    const message: ProxyMessage = {
      seq: ++this.#last,
      from: sent.from,
      to: sent.to,
      method: sent.method,
      path: sent.path,
      sentAt,
      body: excerpt(body),
      deliveredAt: null,
      ...noResponseYet(),
    };
    if (message.seq - this.#oldest === MAX_MESSAGES) this.#forgetOldest();
    this.#ring[message.seq % MAX_MESSAGES] = message;
    this.#addText(message.body);
    return message;
  }

  /** Records the callee's response. */
  recordResponse(message: ProxyMessage, status: number, body: Buffer): void {
    message.respondedAt = now();
    message.status = status;
    message.response = excerpt(body);
    if (message.seq >= this.#oldest) this.#addText(message.response);
  }

  /** The recorded messages with a greater `seq`, oldest first. */
  after(seq: number): ProxyMessage[] {
    const messages: ProxyMessage[] = [];
    for (let next = Math.max(seq + 1, this.#oldest); next <= this.#last; next++) {
      messages.push(this.#ring[next % MAX_MESSAGES]!);
    }
    return messages;
  }

  /** The newest messages, and the requested earlier ones, with truncated bodies. */
  preview(seq: number, { most, text, also }: Preview): ProxyMessage[] {
    const from = Math.max(seq, this.#last - most);
    const earlier = also.filter((wanted) => wanted >= this.#oldest && wanted <= from);
    return [...earlier.map((wanted) => this.#ring[wanted % MAX_MESSAGES]!), ...this.after(from)].map(
      (message) => ({
        ...message,
        body: message.body.slice(0, text),
        response: message.response === null ? null : message.response.slice(0, text),
      }),
    );
  }

  #addText(text: string): void {
    this.#text += text.length;
    while (this.#text > MAX_TEXT_IN_ALL) this.#forgetOldest();
  }

  #forgetOldest(): void {
    const { body, response } = this.#ring[this.#oldest++ % MAX_MESSAGES]!;
    this.#text -= body.length + (response?.length ?? 0);
  }
}

/** A body as text, truncated to 4 KiB. */
function excerpt(body: Buffer): string {
  return body.toString('utf8', 0, MAX_TEXT_BYTES);
}
