import type { Track } from '../course/workspace/track.ts';
import type { Stack } from '../stack/stack.ts';
import { NodeDidNotStart } from '../stack/startup/node-did-not-start.ts';
import type { Check } from './check.ts';
import { attemptCheck } from './context/attempt.ts';
import { CheckEnded, CheckInconclusive, PropertyBroken } from './context/endings.ts';
import { PORT_TAKEN } from './context/other-causes.ts';
import { MeasuredTimeoutScale } from './context/timeout-scale.ts';
import { canBeLive } from './decide.ts';
import { verdictOf } from './outcome.ts';
import { explainStart } from './report/explain.ts';
import type { VerifyResult } from './result.ts';
import { type Judge, type Judgment, judgeInOrder, type Run, type RunOptions } from './run.ts';
import { deepSeed, trySeeds } from './seeds.ts';

const MAX_ATTEMPTS = 2;

/** How many bad days a deep search tries on live nodes. Each takes ten or twenty seconds. */
const BAD_DAYS = 3;

/**
 * Runs the checks, in order, against the live nodes. Each starts with new nodes and empty data, except as `canFollow`
 * allows. Each check's randomness depends only on the seed and its own id, so with `--only`, a check does exactly what
 * it did in the full run. Checks that need virtual time are left out.
 */
export async function verifyLive(options: RunOptions & { stack: Stack }): Promise<VerifyResult> {
  const timeoutScale = new MeasuredTimeoutScale();
  const { track } = options;
  /** The check that ran last, if it passed. */
  let previous: Check | undefined;
  const judge: Judge<Check> = {
    runtime: options.stack.runtimeName,
    timeoutScale,
    async judge(check) {
      const keepsNodes = track.hasExercises && canFollow(previous, check);
      const run = { ...options, timeoutScale, keepsNodes };
      const judgment = await (check.deepSeeds ? runBadDays(check, run, track) : runCheck(check, run));
      const hasPassed = judgment.outcome.kind === 'passed';
      previous = hasPassed ? check : undefined;
      if (judgment.outcome.kind === 'passed' && check.liveCannotShow)
        judgment.outcome.unseen = check.liveCannotShow;
      return judgment;
    },
  };
  process.on('unhandledRejection', forgetLateVerdict);
  try {
    return await judgeInOrder(options.checks.filter(canBeLive), judge, options);
  } finally {
    process.off('unhandledRejection', forgetLateVerdict);
    timeoutScale.stop();
  }
}

/** Whether a check can reuse the previous one's nodes, which saves a few seconds. `live` checks edit no files. */
function canFollow(before: Check | undefined, check: Check): boolean {
  const nodesOf = ({ services, settings }: Check) => JSON.stringify([services, settings]);
  if (!before?.live || !check.live) return false;
  return nodesOf(before) === nodesOf(check);
}

/** In a deep search, tries up to `BAD_DAYS` deep seeds until one doesn't pass. Otherwise, runs the check once. */
async function runBadDays(check: Check, run: Run, { search }: Track): Promise<Judgment> {
  const began = performance.now();
  const seeds =
    search === 'deep' ? { first: deepSeed(run.seed), count: BAD_DAYS } : { first: run.seed, count: 1 };
  const { worst } = await trySeeds(seeds, async (seed) => {
    const judgment = await runCheck(check, { ...run, seed });
    return { judgment, verdict: verdictOf(judgment.outcome) };
  });
  const { judgment } = worst;
  const days = seeds.count === 1 ? 'a bad day' : `${seeds.count} bad days`;
  const fact = `${days} on live nodes, where dsc can't vary the cluster's size, slow down disks, or skip time`;
  if (judgment.outcome.kind === 'passed') judgment.outcome.facts.unshift(fact);
  return { ...judgment, ms: performance.now() - began };
}

/** The result for code that doesn't build. The first check fails, as it does when a node exits on startup. */
export function notBuilt(error: NodeDidNotStart, options: RunOptions): Promise<VerifyResult> {
  const judge = async () => explainStart(error);
  return judgeInOrder(options.checks, { runtime: 'build', judge }, options);
}

/**
 * Runs a check, and retries if its situation never arose or another program took a node's port. That node gets a new
 * port for the retry. A failure is final.
 */
async function runCheck(check: Check, run: Run): Promise<Judgment> {
  const began = performance.now();
  for (let attempts = 1; ; attempts++) {
    run.timeoutScale.measure();
    const attempt = await attemptCheck(check, attempts === 1 ? run : { ...run, keepsNodes: false });
    const { outcome } = attempt;
    const mightChange =
      outcome.kind === 'inconclusive' && (outcome.cause === 'situation' || outcome.code === PORT_TAKEN);
    if (mightChange && attempts < MAX_ATTEMPTS) continue;
    return { ...attempt, ms: performance.now() - began, attempts };
  }
}

/** Ignores unhandled rejections from calls that were still pending when their check ended. Rethrows all others. */
function forgetLateVerdict(reason: unknown): void {
  if (reason instanceof DOMException) return; // Interrupted, or the check's deadline.
  const decided = [CheckEnded, PropertyBroken, CheckInconclusive, NodeDidNotStart];
  if (decided.some((kind) => reason instanceof kind)) return;
  throw reason;
}
