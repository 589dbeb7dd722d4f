import { availableParallelism } from 'node:os';
import type { Check } from '../check.ts';
import { loadChecks } from '../load-checks.ts';
import type { Code } from '../pool/prepare.ts';
import type { VerifyResult } from '../verdict.ts';
import { type SimulatedOptions, unlessAborted, verifySimulated } from './virtual-act.ts';

export interface SimulateOptions extends Code, Pick<SimulatedOptions, 'workers' | 'reference' | 'signal'> {
  firstSeed: number;
  /** How many seeds to try. */
  seeds: number;
  /** Called after each run. */
  onProgress: (runs: number) => void;
}

export interface Simulation {
  /** The result of the first seed that didn't pass, or of the very first one if they all passed. */
  result: VerifyResult;
  runs: number;
}

/** Runs the session's bad day with one seed after another, on all processors, until a promise breaks. */
export async function simulate(options: SimulateOptions): Promise<Simulation> {
  const { lesson, firstSeed, seeds, signal } = options;
  const began = performance.now();
  const check = (await loadChecks(lesson.number)).findLast(({ seeds }) => seeds !== undefined)!;
  const judge = (seed: number) =>
    verifySimulated({ ...options, checks: [{ ...check, seeds: 1 }], seed, all: false, onEvent: () => {} });
  let runs = 1;
  let result = await judge(firstSeed);
  options.onProgress(runs);
  if (result.verdict === 'pass' && seeds > 1) {
    const search = new Search(check, options);
    const broken = await unlessAborted(search.run(), signal);
    runs += search.runs;
    // The same seed makes it happen again.
    if (broken !== undefined) result = await judge(broken);
  }
  return { result: { ...result, ms: performance.now() - began }, runs };
}

/** Looks for a seed that doesn't pass, among all but the first one. */
class Search {
  runs = 0;
  readonly #check: Check;
  readonly #options: SimulateOptions;
  #next: number;
  #broken: number | undefined;

  constructor(check: Check, options: SimulateOptions) {
    this.#check = check;
    this.#options = options;
    this.#next = options.firstSeed + 1;
  }

  /**
   * @returns the lowest seed that didn't pass, among those tried by the time one failed; undefined if all
   * passed
   */
  async run(): Promise<number | undefined> {
    await Promise.all(Array.from({ length: availableParallelism() }, () => this.#work()));
    return this.#broken;
  }

  async #work(): Promise<void> {
    const { workers, firstSeed, seeds, onProgress, signal } = this.#options;
    while (this.#next < firstSeed + seeds && this.#broken === undefined && !signal.aborted) {
      const seed = this.#next++;
      const { verdict } = await workers.judge({ id: this.#check.id, seed });
      onProgress(1 + ++this.runs);
      if (verdict !== 'pass') this.#broken = Math.min(seed, this.#broken ?? seed);
    }
  }
}
