import { availableParallelism } from 'node:os';
import { loadChecks, loadStages } from '../load-checks.ts';
import type { JobResult } from '../pool/jobs.ts';
import type { Code } from '../pool/prepare.ts';
import type { VerifyEvent } from '../run.ts';
import { trySeeds } from '../seeds.ts';
import type { VerifyResult } from '../verdict.ts';
import { type SimulatedOptions, unlessAborted, verifySimulated } from './virtual-act.ts';

export interface SimulateOptions
  extends Code,
    Pick<SimulatedOptions, 'workers' | 'reference' | 'signal' | 'fromScratch'> {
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
  /** The events of that seed's run, and its recording if it failed. */
  events: VerifyEvent[];
  failed: JobResult | undefined;
}

/** Runs the session's bad day with one seed after another, on all processors, until a promise breaks. */
export async function simulate(options: SimulateOptions): Promise<Simulation> {
  const { lesson, workers, firstSeed, seeds, onProgress, signal } = options;
  const began = performance.now();
  const checks = await (options.fromScratch ? loadStages : loadChecks)(lesson.number);
  // This is already the deeper search.
  const { deepSeeds: _, ...check } = checks.findLast(({ seeds }) => seeds !== undefined)!;
  let events: VerifyEvent[] = [];
  let failed: JobResult | undefined;
  const explain = (seed: number) => {
    events = [];
    return verifySimulated({
      ...options,
      checks: [{ ...check, seeds: 1 }],
      seed,
      all: false,
      onEvent: (event) => events.push(event),
      onRecording(recorded) {
        failed = recorded;
      },
    });
  };
  let runs = 0;
  const onlyVerdict = async (seed: number) => {
    signal.throwIfAborted();
    const { verdict } = await workers.judge({ id: check.id, seed });
    onProgress(++runs);
    return { verdict, seed };
  };
  // The first seed also gives the workers the code.
  let result = await explain(firstSeed);
  onProgress(++runs);
  if (result.verdict === 'pass' && seeds > 1) {
    const others = { first: firstSeed + 1, count: seeds - 1, atOnce: availableParallelism() };
    const [broken] = (await unlessAborted(trySeeds(others, onlyVerdict), signal)).notPassed;
    // The same seed makes it happen again.
    if (broken) result = await explain(broken.seed);
  }
  return { result: { ...result, ms: performance.now() - began }, runs, events, failed };
}
