import { verdictOf } from '../outcome.ts';
import type { Code } from '../pool/code.ts';
import type { JobResult } from '../pool/jobs.ts';
import type { VerifyResult } from '../result.ts';
import { trySeeds } from '../seeds.ts';
import { loadSuite } from '../suite.ts';
import { findViews } from './replay-views.ts';
import { type SimulatedOptions, unlessAborted, unlessSimulated, verifySimulated } from './virtual-phase.ts';

export interface SimulateOptions
  extends Code,
    Pick<SimulatedOptions, 'workers' | 'reference' | 'signal' | 'track'> {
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
  /** The job that failed, if any, with its recording. */
  failed: JobResult | undefined;
}

/** Runs the session's bad day with one seed after another, on all processors, until a run fails. */
export async function simulate(options: SimulateOptions): Promise<Simulation> {
  const { lesson, workers, firstSeed, seeds, onProgress, signal } = options;
  const began = performance.now();
  const { checks } = await loadSuite(options.track, lesson.number);
  // A session's last check is its bad day. The seeds are chosen here, so the check mustn't add its own.
  const { deepSeeds: _, ...check } = checks.at(-1)!;
  let failed: JobResult | undefined;
  const oneDay = {
    ...options,
    checks: [{ ...check, seeds: 1 }],
    all: false,
    onEvent() {},
    onFailure(job: JobResult) {
      failed = job;
    },
  };
  const impossible = await unlessSimulated({ ...oneDay, seed: firstSeed });
  if (impossible) return { result: impossible, runs: 0, failed };
  const explain = (seed: number) => verifySimulated({ ...oneDay, seed });
  let runs = 0;
  const onlyVerdict = async (seed: number) => {
    signal.throwIfAborted();
    const { outcome } = await workers.judge({ id: check.id, seed });
    onProgress(++runs);
    return { verdict: verdictOf(outcome), seed };
  };
  // The first seed also gives the workers the code.
  let result = await explain(firstSeed);
  onProgress(++runs);
  if (result.verdict === 'pass' && seeds > 1) {
    const others = { first: firstSeed + 1, count: seeds - 1, atOnce: workers.count };
    const [broken] = (await unlessAborted(trySeeds(others, onlyVerdict), signal)).notPassed;
    // Runs are deterministic, so repeat that seed to get the full report.
    if (broken) result = await explain(broken.seed);
  }
  if (failed) failed.views = await unlessAborted(findViews(failed, workers), signal);
  return { result: { ...result, ms: performance.now() - began }, runs, failed };
}
