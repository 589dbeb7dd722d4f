import type { FromJudge, Progress, Requests, ToJudge } from './protocol.ts';
import { whyUnsupported } from './support.ts';

const NOT_LOADED = "The checks couldn't be loaded. Check your connection, and try again.";

const STALLED =
  'The checks have stopped making progress, which says nothing about your code. Check your connection, close other tabs, and try again.';

/**
 * A worker that's silent for this long is replaced, ms. The second one gets more time, in case the device is
 * merely slow to start Python.
 */
const SILENT_MS = { first: 45_000, second: 150_000 };

/** A worker that takes longer than this to drop a canceled request is replaced, ms. */
const CANCELS_WITHIN_MS = 1_000;

interface Waiting {
  sent: ToJudge;
  handle(message: FromJudge): void;
}

/** A page's side of the judge, which runs in workers. It loads nothing until the first request. */
export class JudgeClient {
  readonly #script: URL;
  readonly #waiting = new Map<number, Waiting>();
  /** A timer for each canceled request that the worker hasn't let go of yet. */
  readonly #canceling = new Map<number, ReturnType<typeof setTimeout>>();
  #worker: Worker | undefined;
  /** Fires if the worker stays silent while a request is waiting. */
  #silence: ReturnType<typeof setTimeout> | undefined;
  #attempt: keyof typeof SILENT_MS = 'first';
  #last = 0;

  /** @param folder where `judgeFiles` were put, ending in a slash */
  constructor(folder: URL) {
    this.#script = new URL('worker.js', folder);
  }

  /**
   * Requests are handled one at a time, so abort one that's no longer wanted.
   * @throws Error with a sentence for the reader if the judge can't work here; the signal's reason if it aborts
   */
  async ask<Name extends keyof Requests>(
    name: Name,
    request: Parameters<Requests[Name]>[0],
    { onProgress, signal }: { onProgress?: (progress: Progress) => void; signal?: AbortSignal } = {},
  ): Promise<ReturnType<Requests[Name]>> {
    signal?.throwIfAborted();
    const unsupported = whyUnsupported(request.language);
    if (unsupported) throw new Error(unsupported);
    const id = ++this.#last;
    const { promise, resolve, reject } = Promise.withResolvers<any>();
    const handle = (message: FromJudge) => {
      if ('progress' in message) onProgress?.(message.progress);
      else if ('result' in message) resolve(message.result);
      else if ('error' in message) reject(new Error(message.error));
    };
    const cancel = () => {
      this.#send({ id, name: 'cancel' });
      this.#canceling.set(
        id,
        setTimeout(() => this.#startOver(), CANCELS_WITHIN_MS),
      );
      reject(signal?.reason);
    };
    const sent = { id, name, request };
    this.#waiting.set(id, { sent, handle });
    signal?.addEventListener('abort', cancel);
    this.#send(sent);
    if (this.#waiting.size === 1) this.#watchForSilence();
    return promise.finally(() => {
      this.#waiting.delete(id);
      if (this.#waiting.size === 0) clearTimeout(this.#silence);
      signal?.removeEventListener('abort', cancel);
    });
  }

  #send(message: ToJudge): void {
    if (!this.#worker) {
      this.#worker = new Worker(this.#script, { type: 'module' });
      this.#worker.onmessage = ({ data }) => this.#handle(data);
      this.#worker.onerror = () => this.#giveUp(NOT_LOADED);
    }
    this.#worker.postMessage(message);
  }

  #watchForSilence(): void {
    clearTimeout(this.#silence);
    if (this.#waiting.size === 0) return;
    this.#silence = setTimeout(() => {
      if (this.#attempt === 'second') return this.#giveUp(STALLED);
      this.#attempt = 'second';
      this.#startOver();
    }, SILENT_MS[this.#attempt]);
  }

  #handle(message: FromJudge): void {
    this.#watchForSilence();
    if ('error' in message) {
      this.#giveUp(message.error);
    } else if ('canceled' in message) {
      clearTimeout(this.#canceling.get(message.id));
      this.#canceling.delete(message.id);
    } else {
      this.#waiting.get(message.id)?.handle(message);
    }
  }

  /** Gives the requests that are still wanted to a new worker. */
  #startOver(): void {
    this.#endWorker();
    for (const { sent } of this.#waiting.values()) this.#send(sent);
    this.#watchForSilence();
  }

  /** A worker remembers the imports that failed, so the next request gets a new one. */
  #giveUp(error: string): void {
    this.#endWorker();
    for (const [id, { handle }] of this.#waiting) handle({ id, error });
  }

  #endWorker(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const timer of this.#canceling.values()) clearTimeout(timer);
    this.#canceling.clear();
  }
}
