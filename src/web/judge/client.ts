import type { FromJudge, Progress, Requests, ToJudge } from './protocol.ts';
import { whyUnsupported } from './support.ts';

const NOT_LOADED = "The checks couldn't be loaded. Check your connection, and try again.";

/** A page's side of the judge, which runs in workers. It loads nothing until the first request. */
export class JudgeClient {
  readonly #script: URL;
  readonly #waiting = new Map<number, (message: FromJudge) => void>();
  #worker: Worker | undefined;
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
    this.#worker ??= this.#start();
    const worker = this.#worker;
    const id = ++this.#last;
    const { promise, resolve, reject } = Promise.withResolvers<any>();
    this.#waiting.set(id, (message) => {
      if ('progress' in message) onProgress?.(message.progress);
      else if ('result' in message) resolve(message.result);
      else reject(new Error(message.error));
    });
    const cancel = () => {
      worker.postMessage({ id, name: 'cancel' } satisfies ToJudge);
      reject(signal!.reason);
    };
    signal?.addEventListener('abort', cancel);
    worker.postMessage({ id, name, request } satisfies ToJudge);
    return promise.finally(() => {
      this.#waiting.delete(id);
      signal?.removeEventListener('abort', cancel);
    });
  }

  #start(): Worker {
    const worker = new Worker(this.#script, { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<FromJudge>) =>
      'error' in data ? this.#giveUp(data.error) : this.#waiting.get(data.id)?.(data);
    worker.onerror = () => this.#giveUp(NOT_LOADED);
    return worker;
  }

  /** A worker remembers the imports that failed, so the next request gets a new one. */
  #giveUp(error: string): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const [id, take] of this.#waiting) take({ id, error });
  }
}
