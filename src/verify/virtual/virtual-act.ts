import { UserError } from '../../machine/user-error.ts';
import type { Check } from '../check.ts';
import type { FunctionCheck } from '../functions/function-check.ts';
import { type FinishedJob, isLiveOnly, type JobResult, LIVE_ONLY, NOT_CALLABLE } from '../pool/jobs.ts';
import type { Platform } from '../pool/platform.ts';
import { prepareCode } from '../pool/prepare.ts';
import { blameFile } from '../report/blame.ts';
import { type Judge, judgeInOrder, NOT_REACHED } from '../run.ts';
import { VIRTUAL_PATIENCE } from '../trial/patience.ts';
import { type CheckResult, standingOf, type VerifyResult } from '../verdict.ts';
import { type Batch, handOut, isReview, judgeDeepSeeds } from './hand-out.ts';
import type { Reference } from './reference.ts';
import { shrink } from './shrink.ts';

export interface SimulatedOptions extends Batch {
  /** Confirms failures, and finds their place. Without it, every failure counts. */
  reference?: Pick<Reference, 'passes' | 'passesWith'>;
  /** Called with the first run that fails, and its recording. */
  onRecording?: (failed: JobResult) => void;
  /** Called with what shows the failure, if the first one is a function's. */
  onCall?: (call: NonNullable<JobResult['call']>) => void;
}

/**
 * Runs the checks on simulated nodes, in virtual time, as many at once as there are workers. Each check has a
 * world of its own, so they can't affect each other.
 * @returns the verdicts in the order of the checks, up to the first one that didn't pass, unless `all` is set
 */
export async function verifySimulated(options: SimulatedOptions): Promise<VerifyResult> {
  const { functions = [], checks } = options;
  const promises = [...functions, ...checks];
  const nothing = await unlessSimulated(options, options.workers.platform);
  if (nothing) return nothing;
  const over = new AbortController();
  try {
    return await judgeInOrder(promises, virtualJudge(promises, options, over.signal), options);
  } finally {
    // In the loop, the next save needs the workers.
    over.abort();
  }
}

/** @returns a result in which nothing is judged, without any events; undefined if the nodes can be simulated */
export async function unlessSimulated(
  options: Omit<Batch, 'workers'>,
  platform: Platform,
): Promise<VerifyResult | undefined> {
  const { readLaunch } = await platform.tools();
  const error = await readLaunch(options).catch((error: unknown) => {
    if (error instanceof UserError && error.code === LIVE_ONLY) return error;
    throw error;
  });
  if (!(error instanceof UserError)) return undefined;
  const judge = async () => ({ reason: 'code' as const, why: error.message, next: error.fix! });
  const result = await judgeInOrder(
    [...(options.functions ?? []), ...options.checks],
    { runtime: 'simulated', patience: VIRTUAL_PATIENCE, judge, endsRun: () => false },
    { ...options, onEvent() {} },
  );
  return { ...result, acts: [] };
}

/**
 * Gives all promises to the workers at once, and takes their results one by one.
 * @param over drops the jobs that haven't begun
 */
function virtualJudge(
  promises: readonly (FunctionCheck | Check)[],
  options: SimulatedOptions,
  over: AbortSignal,
): Judge<FunctionCheck | Check> {
  const { checks, all, signal, onRecording } = options;
  const review = new AbortController();
  let jobs: Promise<FinishedJob>[] | undefined;
  let doesNotStart = false;
  const isUnfinished = (earlier: readonly CheckResult[]) =>
    !all && checks.length > 0 && earlier.some(({ toWrite }) => toWrite);
  return {
    runtime: 'simulated',
    patience: VIRTUAL_PATIENCE,
    // The session's other functions are still judged, because learners can write them in any order. The first
    // check shows whether the nodes start.
    waits: (promise, earlier) =>
      isUnfinished(earlier) && ('scenarios' in promise ? isReview(promise, options) : promise !== checks[0]),
    async judge(promise, earlier) {
      jobs ??= await handOut(options, { all: over, review: AbortSignal.any([over, review.signal]) });
      let finished = await unlessAborted(jobs[promises.indexOf(promise)]!, signal);
      if (options.fromScratch && 'deepSeeds' in promise && finished.result.verdict === 'pass') {
        finished = await unlessAborted(judgeDeepSeeds(promise, options), signal);
      }
      const { job, result } = finished;
      if (result.failure?.unwritten && !all && checks.length > 0) review.abort();
      if (!job.isFunction && isUnfinished(earlier) && !result.failure?.notStarted) return NOT_REACHED;
      if (result.unsimulated?.isPlatformLimit) return { reason: 'platform', why: result.problem!.why };
      // If the code doesn't even start, a check explains that better than a direct call.
      const isLeftToChecks = job.isFunction && checks.length > 0;
      doesNotStart ||= result.failure?.notStarted !== undefined;
      if (isLeftToChecks && doesNotStart) return { ...NOT_REACHED, why: "Your code doesn't start." };
      // One result with a reason to use live nodes is enough. The remaining checks can still show a bug.
      const isRepeated = isLiveOnly(result) && !all && earlier.some(isLiveOnly);
      if (isRepeated || (isLeftToChecks && result.problem?.code === NOT_CALLABLE)) {
        return { reason: 'code', why: result.problem!.why, next: result.problem!.next };
      }
      const isFirst = !earlier.some((each) => standingOf(each) === 'fail');
      const final = await unlessAborted(confirmed(finished, isFirst, options), signal);
      const { ms, verdict, facts, failure, problem, recording } = final;
      if (verdict === 'fail' && isFirst && recording) onRecording?.(final);
      if (isFirst && result.call && !failure?.unwritten) options.onCall?.(result.call);
      return { ms, attempts: 1, verdict, facts, ...(failure && { failure }), ...(problem && { problem }) };
    },
    endsRun(result) {
      const isFunction = !checks.some(({ id }) => id === result.id);
      if (result.verdict === 'pass' || isLiveOnly(result) || (isFunction && result.toWrite)) return false;
      return !all || result.failure?.notStarted !== undefined;
    },
  };
}

/**
 * A failure counts only if the course's own solution passes in the same world.
 * @param isFirst whether it's the failure that the report explains, so that its place is worth looking for
 * @returns the shortest run found that shows the failure
 */
async function confirmed(
  failed: FinishedJob,
  isFirst: boolean,
  options: SimulatedOptions,
): Promise<JobResult> {
  const { reference, workers } = options;
  const { job, result } = failed;
  const { failure, steps = [] } = result;
  if (!reference || !failure || failure.unwritten || failure.notStarted || job.isFunction) return result;
  const withCulprit = async ({ job, result }: FinishedJob): Promise<JobResult> => {
    const culprit =
      isFirst &&
      !options.fromScratch &&
      (await blameFile(await prepareCode(options, workers.platform), (swap) =>
        reference.passesWith(swap, job, options),
      ));
    // A check's hints guess at the mistake, so they can only lead away from its place.
    const { hints: _, ...failure } = result.failure!;
    return culprit ? { ...result, failure: { ...failure, ...culprit } } : result;
  };
  if (steps.length > 0) {
    const shorter = await shrink(failed, (run) => workers.judge(run, options.signal));
    if (shorter !== failed && (await reference.passes(shorter.job, options))) return withCulprit(shorter);
  }
  if (await reference.passes(job, options)) return withCulprit(failed);
  const { failure: _, ...rest } = result;
  const why = "Our own solution fails this check with this seed, too. That's a bug in dsc, not in your code.";
  return {
    ...rest,
    verdict: 'inconclusive',
    problem: { why, next: 'Run dsc verify again. It will use another seed.' },
  };
}

/** @throws the signal's reason as soon as it aborts */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}
