/** Web Workers as the judge's threads. Python takes seconds to start, so a worker outlives its thread, and serves the next. */
import { EventEmitter } from 'node:events';
import type { FromWorker, Setup, ToWorker } from '../../verify/pool/jobs.ts';
import type { Thread } from '../../verify/pool/platform.ts';

export type ToThread = ToWorker | { type: 'load'; session: number; python: string | undefined };
export type FromThread = FromWorker | { type: 'loaded' } | { type: 'loading'; share: number };

/** How long to wait for a job that's no longer needed, ms, with and without Python. After that, a new worker is quicker. */
const ENDS_WITHIN_MS = { python: 4_000, typescript: 300 };

/** Emits `loading` with the share of Python that a worker has downloaded. */
export const downloads = new EventEmitter();

/** A worker, and what it's doing. Emits `message`, and `idle` whenever its work has ended. */
class Slot extends EventEmitter {
  readonly hasPython: boolean;
  isTaken = false;
  #worker: Worker | undefined;
  #work: 'load' | 'judge' | undefined;

  /** Python can't start in a worker whose clocks are already simulated, so it has workers of its own. */
  constructor(hasPython: boolean) {
    super();
    this.hasPython = hasPython;
  }

  get isJudging(): boolean {
    return this.#work === 'judge';
  }

  post(message: ToThread): void {
    if (!this.#worker) {
      this.#worker = new Worker(location.href, { type: 'module', name: 'thread' });
      this.#worker.onmessage = ({ data }) => this.#handle(data);
      this.#worker.onerror = (event) => {
        event.preventDefault();
        this.#handle({ type: 'failed', error: new Error(event.message ?? "A worker couldn't be loaded.") });
      };
    }
    if (message.type === 'load' || message.type === 'judge') this.#work = message.type;
    this.#worker.postMessage(message);
  }

  async idle(): Promise<void> {
    if (this.#work) await new Promise((resolve) => this.once('idle', resolve));
  }

  release(): void {
    this.isTaken = false;
    this.removeAllListeners('message');
    if (this.#work !== 'judge') return;
    const timer = setTimeout(
      () => this.#endWork(true),
      ENDS_WITHIN_MS[this.hasPython ? 'python' : 'typescript'],
    );
    this.once('idle', () => clearTimeout(timer));
  }

  #handle(message: FromThread): void {
    if (message.type === 'loading') return void downloads.emit('loading', message.share);
    if (message.type === 'loaded') return void this.#endWork(false);
    if (message.type === 'done') this.#endWork(message.isBroken);
    if (message.type === 'stuck' || message.type === 'failed') this.#endWork(true);
    this.emit('message', message);
  }

  #endWork(isBroken: boolean): void {
    if (isBroken) {
      this.#worker?.terminate();
      this.#worker = undefined;
    }
    this.#work = undefined;
    this.emit('idle');
  }
}

const slots: Slot[] = [];

/** Whether any worker is running the reader's code. */
export const isJudging = () => slots.some((slot) => slot.isJudging);

export class PageThread extends EventEmitter implements Thread {
  #slot: Slot | undefined;
  /** Settles when all messages so far have gone to the worker. */
  #sent = Promise.resolve();
  #isLoading = false;
  #isTerminated = false;

  postMessage(message: ToWorker): void {
    // A slow download isn't the code's fault.
    if (message.type === 'ping' && this.#isLoading)
      return void queueMicrotask(() => this.emit('message', { type: 'pong' }));
    this.#sent = this.#sent.then(async () => {
      if (message.type === 'setup') await this.load(message.setup);
      if (!this.#isTerminated) this.#slot!.post(message);
    });
    this.#sent.catch((error) => this.emit('message', { type: 'failed', error }));
  }

  /** Takes a worker, and has it load a session. @throws Error if that can't be downloaded */
  async load({ lesson, python }: Pick<Setup, 'lesson' | 'python'>): Promise<void> {
    // Someone is waiting for the result of a job that has begun.
    await this.#slot?.idle();
    if (this.#isTerminated) return;
    this.#slot?.release();
    const hasPython = python !== undefined;
    const slot = slots.find((each) => !each.isTaken && each.hasPython === hasPython) ?? new Slot(hasPython);
    if (!slots.includes(slot)) slots.push(slot);
    this.#slot = slot;
    this.#isLoading = true;
    slot.isTaken = true;
    await slot.idle();
    if (this.#isTerminated) return;
    let failure: unknown;
    slot.on('message', (message: FromWorker) => {
      if (message.type === 'failed') failure = message.error;
      this.emit('message', message);
    });
    slot.post({ type: 'load', session: lesson.number, python });
    await slot.idle();
    this.#isLoading = false;
    if (failure) throw failure;
  }

  async terminate(): Promise<void> {
    if (!this.#isTerminated) this.#slot?.release();
    this.#isTerminated = true;
    this.emit('exit');
  }
}
