import type { ServerResponse } from 'node:http';
import type { ClusterEvent } from '../../observe/model/events.ts';

/** How long to collect events before sending them together, ms. A busy cluster produces thousands of them. */
const TOGETHER_MS = 150;

/** How many events can wait for a slow browser. */
const MAX_WAITING = 2_000;

/**
 * Server-sent events for one browser: `{ events, dropped, sentAt }`. If the browser reads too slowly, the
 * oldest events are dropped, and `dropped` says how many.
 */
export class EventFeed {
  readonly #response: ServerResponse;
  #waiting: ClusterEvent[] = [];
  #dropped = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(response: ServerResponse) {
    this.#response = response;
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    response.flushHeaders();
    response.on('drain', () => this.#sendSoon());
    response.on('close', () => clearTimeout(this.#timer));
  }

  send(event: ClusterEvent): void {
    this.#waiting.push(event);
    if (this.#waiting.length > 2 * MAX_WAITING) this.#drop();
    this.#sendSoon();
  }

  #sendSoon(): void {
    if (this.#response.writableNeedDrain || this.#response.destroyed || this.#waiting.length === 0) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#flush();
    }, TOGETHER_MS);
  }

  #flush(): void {
    if (this.#response.writableNeedDrain || this.#response.destroyed) return;
    if (this.#waiting.length > MAX_WAITING) this.#drop();
    const text = JSON.stringify({ events: this.#waiting, dropped: this.#dropped, sentAt: Date.now() });
    this.#waiting = [];
    this.#dropped = 0;
    this.#response.write(`data: ${text}\n\n`);
  }

  #drop(): void {
    this.#dropped += this.#waiting.length - MAX_WAITING;
    this.#waiting = this.#waiting.slice(-MAX_WAITING);
  }
}
