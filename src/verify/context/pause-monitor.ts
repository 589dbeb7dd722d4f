import { createHistogram } from 'node:perf_hooks';

const TICK_MS = 20;
/** Checks tolerate gaps shorter than this many ms. */
const SHORTEST_MS = 300;
/** On a busy machine, every tick is late. Only a gap this many times longer than usual counts as a pause. */
const FAR_LONGER = 5;

/** A period in which dsc couldn't see what the nodes did. */
export interface Pause {
  /** `dsc`: only this process was stopped. `machine`: everything was. */
  of: 'dsc' | 'machine';
  ms: number;
}

/**
 * Notices when dsc is stopped while the nodes keep running (Ctrl-Z, SIGSTOP), and when the whole machine
 * sleeps. An event that seems to be missing might have happened unnoticed during that time, or not at all,
 * because dsc wasn't running.
 */
export class PauseMonitor {
  #longest: Pause | undefined;
  /** How late ticks usually are, in ms. */
  readonly #lateness = createHistogram();
  #steady = performance.now();
  #wall = Date.now();
  readonly #timer = setInterval(() => this.#poll(), TICK_MS).unref();

  /** The longest pause since the monitor was created. */
  get longest(): Pause | undefined {
    // After a pause, the caller's own timer might have fired before the monitor's.
    this.#poll();
    return this.#longest;
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #poll(): void {
    const steady = performance.now() - this.#steady;
    const wall = Date.now() - this.#wall;
    this.#steady += steady;
    this.#wall += wall;
    const late = steady - TICK_MS;
    // While a Linux machine sleeps, only the wall clock keeps running.
    const jump = Math.abs(wall - steady);
    if (late >= Math.max(SHORTEST_MS, FAR_LONGER * this.#lateness.percentile(95))) this.#note('dsc', late);
    else if (jump >= SHORTEST_MS) this.#note('machine', jump);
    else this.#lateness.record(Math.max(1, Math.round(late)));
  }

  #note(of: Pause['of'], ms: number): void {
    if (ms > (this.#longest?.ms ?? 0)) this.#longest = { of, ms };
  }
}

/** Explains to a learner why this pause made the check inconclusive. */
export function explainPause({ of, ms }: Pause): string {
  const seconds = `${(ms / 1000).toFixed(1)} s`;
  return of === 'dsc'
    ? `dsc itself was stopped for ${seconds} during this check, so it might have missed something.`
    : `This machine's clock jumped by ${seconds} during this check, as if the machine had been asleep. dsc might have missed something.`;
}
