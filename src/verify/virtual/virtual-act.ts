import type { Language } from '../../course/lessons/languages.ts';
import type { Property } from '../check.ts';
import { type Job, type JobResult, LIVE_ONLY, NOT_CALLABLE } from '../pool/jobs.ts';
import { helpWith } from '../report/help.ts';
import { type CheckResult, type NotJudged, overall, type VerifyResult } from '../verdict.ts';
import { type Batch, handOut, isReview } from './hand-out.ts';
import type { Reference } from './reference.ts';
import { type FinishedJob, shrink } from './shrink.ts';

export interface SimulatedOptions extends Batch {
  /** Confirms failures. Without it, every failure counts. */
  reference?: Pick<Reference, 'passes'>;
  /** Called with the first run that fails, and its recording. */
  onRecording?: (judged: JobResult) => void;
}

/**
 * Runs the checks on simulated nodes, in virtual time, as many at once as there are workers. Each check has a
 * world of its own, so they can't affect each other.
 * @returns the verdicts in the order of the checks, up to the first one that didn't pass, unless `all` is set
 */
export async function verifySimulated(options: SimulatedOptions): Promise<VerifyResult> {
  const over = new AbortController();
  try {
    return await judgeInOrder(options, over.signal);
  } finally {
    // In watch mode, the next save needs the workers.
    over.abort();
  }
}

/** @param over drops the jobs that haven't begun */
async function judgeInOrder(options: SimulatedOptions, over: AbortSignal): Promise<VerifyResult> {
  const { lesson, functions = [], checks, languages, seed, onEvent } = options;
  const began = performance.now();
  const all = [...functions, ...checks];
  const names = all.map(({ id, promise }) => ({ id, promise }));
  onEvent({ type: 'started', session: lesson.number, runtime: 'simulated', seed, checks: names });
  const results: CheckResult[] = [];
  const notJudged: NotJudged[] = [];
  let done = 0;
  const review = new AbortController();
  const judging = await handOut(options, { all: over, review: AbortSignal.any([over, review.signal]) });
  for (const [index, check] of all.entries()) {
    options.signal.throwIfAborted();
    done += 1;
    if (review.signal.aborted && isReview(check, options)) continue;
    onEvent({ type: 'check-started', id: check.id, promise: check.promise });
    const run = await unlessAborted(judging[index]!, options.signal);
    if (run.judged.failure?.unwritten && checks.length > 0) review.abort();
    if (checks.length > 0 && index < functions.length && isLeftToChecks(run.judged)) {
      if (run.judged.problem) notJudged.push({ ...names[index]!, why: run.judged.problem.why });
      continue;
    }
    // One reason to judge the code on live nodes is enough. The remaining checks can still show that it's wrong.
    const isLiveOnly = run.judged.problem?.code === LIVE_ONLY;
    if (isLiveOnly && !options.all && results.some(({ problem }) => problem?.code === LIVE_ONLY)) continue;
    const finalResult = await unlessAborted(confirmed(run, options), options.signal);
    const result = resultOf(check, finalResult, languages);
    if (result.verdict === 'fail' && overall(results) !== 'fail' && finalResult.recording)
      options.onRecording?.(finalResult);
    results.push(result);
    onEvent({ type: 'check-finished', result });
    if (result.verdict === 'pass' || isLiveOnly) continue;
    if (!options.all || result.failure?.notStarted) break;
  }
  const result: VerifyResult = {
    session: lesson.number,
    title: lesson.title,
    runtime: 'simulated',
    languages: [...languages],
    seed,
    verdict: overall(results),
    ms: performance.now() - began,
    patience: 1,
    results,
    acts: [{ runtime: 'simulated', checks: results.length, ms: performance.now() - began }],
    notRun: names.slice(done),
    notJudged,
  };
  onEvent({ type: 'finished', result });
  return result;
}

/**
 * Whether the checks can say more about a function than a direct call can, because it isn't written yet, the
 * learner has moved it, or the code doesn't even start.
 */
function isLeftToChecks({ failure, problem }: JobResult): boolean {
  const isWritten = !failure?.unwritten && !failure?.notStarted;
  return !isWritten || problem?.code === NOT_CALLABLE;
}

/**
 * A failure counts only if the course's own solution passes in the same world.
 * @returns the shortest run found that shows the failure
 */
async function confirmed(failed: FinishedJob, options: SimulatedOptions): Promise<JobResult> {
  const { reference, lesson, composeFile, workers } = options;
  const { judged, job } = failed;
  const { failure, steps = [] } = judged;
  if (!reference || !failure || failure.unwritten || failure.notStarted || job.isFunction) return judged;
  const isConfirmed = (run: Job) => reference.passes(run, lesson, composeFile);
  if (steps.length > 0) {
    const shorter = await shrink(failed, (run) => workers.judge(run));
    if (shorter !== failed && (await isConfirmed(shorter.job))) return shorter.judged;
  }
  if (await isConfirmed(job)) return judged;
  const { failure: _, ...rest } = judged;
  const why = "Our own solution fails this check with this seed, too. That's a bug in dsc, not in your code.";
  return {
    ...rest,
    verdict: 'inconclusive',
    problem: { why, next: 'Run dsc verify again. It will use another seed.' },
  };
}

function resultOf(
  check: Property,
  { ms, verdict, facts, failure, problem }: JobResult,
  languages: readonly Language[],
): CheckResult {
  const { id, promise, chapter } = check;
  const how = { ...(failure && { failure }), ...(problem && { problem }) };
  const hints = helpWith(check, failure, languages);
  return { id, promise, chapter, hints, ms, attempts: 1, verdict, facts, ...how };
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
