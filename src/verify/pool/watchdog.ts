/** Notices a thread that a learner's TypeScript has run away with. python/simulation/watchdog.py does that for Python. */
import type { Place, Program } from '../../simulator/index.ts';
import type { Thread, Usage } from './thread.ts';

/** An event that uses this much CPU time is stuck in an endless loop, ms. */
const STUCK_AFTER_MS = 2_000;

/** A thread that needs this much CPU time to respond is too slow to wait for, even if its events end, ms. */
const SLOW_AFTER_MS = 8_000;

/** How much memory a job can keep, for all of its nodes together, MB. */
const MAX_MB = 300;

/** How often to check on a thread, ms. */
const POLL_EVERY_MS = 100;

/**
 * - `loop`: the current event doesn't end.
 * - `memory`: the current event has used up the memory.
 * - `leak`: many events have. `place` is where the function begins that keeps most of it, if that's known.
 * - `slow`: its events end, but each takes very long.
 * - `blocked`: it's waiting for something that never happens.
 * - `frozen`: the same, and it can't even say where.
 */
export type Alarm =
  { kind: 'loop' | 'memory' | 'slow' | 'blocked' | 'frozen' } | { kind: 'leak'; place: Place | undefined };

/** What's known about the time since the last ping that hasn't been answered. */
interface Silence {
  polls: number;
  first?: Usage;
  /** When the current event was first seen. */
  inEvent?: Usage;
}

/** Watches a thread during one job. */
export class Watchdog {
  readonly #thread: Thread;
  readonly #program: Program | undefined;
  readonly #blockedAfterMs: number;
  readonly #alarm = Promise.withResolvers<Alarm>();
  readonly #polls = setInterval(() => this.#poll(), POLL_EVERY_MS).unref();
  #silence: Silence | undefined;
  #firstMb: number | undefined;
  #isWeighing = false;

  /**
   * @param program the learner's code that the job runs
   * @param blockedAfterMs how long the thread can be silent without using the CPU
   */
  constructor(thread: Thread, program: Program | undefined, blockedAfterMs: number) {
    this.#thread = thread;
    this.#program = program;
    this.#blockedAfterMs = blockedAfterMs;
  }

  get alarm(): Promise<Alarm> {
    return this.#alarm.promise;
  }

  /** The thread has answered a ping. */
  hear(): void {
    this.#silence = undefined;
  }

  stop(): void {
    clearInterval(this.#polls);
  }

  #poll(): void {
    if (this.#isWeighing) return;
    if (!this.#silence) this.#thread.postMessage({ type: 'ping' });
    this.#silence ??= { polls: 0 };
    const silence = this.#silence;
    // Count polls rather than elapsed time, so that a suspended computer isn't taken for a hang.
    if (++silence.polls * POLL_EVERY_MS > this.#blockedAfterMs)
      this.#alarm.resolve({ kind: silence.first ? 'blocked' : 'frozen' });
    // This fails if the thread has just ended, which its job notices.
    this.#look(silence).catch(() => {});
  }

  async #look(silence: Silence): Promise<void> {
    const usage = await this.#thread.usage();
    this.#firstMb ??= usage.mb;
    silence.first ??= usage;
    if (silence.inEvent?.event !== usage.event) silence.inEvent = usage;
    if (usage.cpuMs - silence.inEvent.cpuMs > STUCK_AFTER_MS) this.#alarm.resolve({ kind: 'loop' });
    else if (usage.cpuMs - silence.first.cpuMs > SLOW_AFTER_MS) this.#alarm.resolve({ kind: 'slow' });
    else if (this.#isTooLarge(usage) && !this.#isWeighing) await this.#weigh(usage);
  }

  /** Much of a thread's memory can be garbage. This collects it, and measures again. */
  async #weigh(before: Usage): Promise<void> {
    this.#isWeighing = true;
    const place = await this.#thread.findLeak(this.#program);
    const after = await this.#thread.usage();
    this.#isWeighing = false;
    if (!this.#isTooLarge(after)) return;
    this.#alarm.resolve(after.event === before.event ? { kind: 'memory' } : { kind: 'leak', place });
  }

  #isTooLarge({ mb }: Usage): boolean {
    return mb - this.#firstMb! > MAX_MB;
  }
}
