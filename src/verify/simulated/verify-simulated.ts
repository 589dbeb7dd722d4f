import type { Language } from '../../course/lessons/languages.ts';
import { NodeDidNotStart } from '../../stack/node-did-not-start.ts';
import type { Check, Promised } from '../check.ts';
import { explainStart } from '../explain.ts';
import type { FunctionCheck } from '../functions/function-check.ts';
import { prepareFunctions } from '../functions/prepare-functions.ts';
import { helpWith } from '../help.ts';
import type { RunOptions } from '../run.ts';
import { type CheckResult, overall, type VerifyResult } from '../verdict.ts';
import { prepare } from './prepare.ts';
import { type Done, reduce } from './reduce.ts';
import type { Reference } from './reference.ts';
import { type Judged, LIVE_ONLY, NOT_CALLABLE, type Task } from './tasks.ts';
import type { Workers } from './workers.ts';

export interface SimulatedOptions extends RunOptions {
  composeFile: string;
  /** Functions to judge before the checks. */
  functions?: readonly FunctionCheck[];
  /** How many inputs each function gets. */
  inputs?: number;
  workers: Workers;
  /** Confirms failures. Without it, every failure counts. */
  reference?: Pick<Reference, 'passes'>;
  /** Called with the first run that fails, and its recording. */
  onRecording?: (judged: Judged) => void;
}

/**
 * Runs the checks on simulated nodes, in virtual time, as many at once as there are workers. Each check has a
 * world of its own, so they can't affect each other.
 * @returns the verdicts in the order of the checks, up to the first one that didn't pass, unless `all` is set
 */
export async function verifySimulated(options: SimulatedOptions): Promise<VerifyResult> {
  const { lesson, functions = [], checks, languages, seed, onEvent } = options;
  const began = performance.now();
  const all = [...functions, ...checks];
  const names = all.map(({ id, promise }) => ({ id, promise }));
  onEvent({ type: 'started', session: lesson.number, runtime: 'simulated', seed, checks: names });
  const results: CheckResult[] = [];
  let done = 0;
  /** Aborts if an exercise isn't written yet. Learners should hear that before earlier sessions are judged again. */
  const review = new AbortController();
  const judging = await begin(options, review.signal);
  for (const [index, check] of all.entries()) {
    options.signal.throwIfAborted();
    done += 1;
    if (review.signal.aborted && isReview(check, options)) continue;
    onEvent({ type: 'check-started', id: check.id, promise: check.promise });
    const run = await unlessAborted(judging[index]!, options.signal);
    if (run.judged.failure?.unwritten && checks.length > 0) review.abort();
    if (checks.length > 0 && index < functions.length && isLeftToChecks(run.judged)) continue;
    // One reason to judge the code on live nodes is enough. The remaining checks can still show that it's wrong.
    const isLiveOnly = run.judged.problem?.code === LIVE_ONLY;
    if (isLiveOnly && !options.all && results.some(({ problem }) => problem?.code === LIVE_ONLY)) continue;
    const told = await unlessAborted(confirmed(run, options), options.signal);
    const result = resultOf(check, told, languages);
    if (result.verdict === 'fail' && overall(results) !== 'fail' && told.recording)
      options.onRecording?.(told);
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
  };
  onEvent({ type: 'finished', result });
  return result;
}

/**
 * Whether the checks can say more about a function than a direct call can, because it isn't written yet, the
 * learner has moved it, or the code doesn't even start.
 */
function isLeftToChecks({ failure, problem }: Judged): boolean {
  const isWritten = !failure?.unwritten && !failure?.notStarted;
  return !isWritten || problem?.code === NOT_CALLABLE;
}

/** Whether it's a function that isn't written in this session. */
function isReview(item: FunctionCheck | Check, { lesson }: SimulatedOptions): boolean {
  return 'scenarios' in item && !lesson.exercises.some(({ id }) => id === item.exercise);
}

/**
 * Gives all functions and checks to the workers.
 * @param review drops the functions of earlier sessions that haven't begun
 * @returns a result for each, in the same order
 */
async function begin(options: SimulatedOptions, review: AbortSignal): Promise<Promise<Done>[]> {
  const { functions = [], checks, seed, workers } = options;
  const all = [...functions, ...checks];
  try {
    const [setup, programs] = await Promise.all([
      prepare(options),
      functions.length > 0 ? prepareFunctions(options) : undefined,
    ]);
    workers.setUp({ ...setup, functions: programs });
  } catch (error) {
    if (!(error instanceof NodeDidNotStart)) throw error;
    const failure = explainStart(error, Date.now());
    const judged: Judged = { verdict: 'fail', facts: [], failure, ms: 0, virtualMs: 0, events: [] };
    return all.map(async ({ id }) => ({ judged, task: { id, seed } }));
  }
  // Functions come first, because they're the quickest to say what's wrong.
  const inOrder = [...functions, ...fromBothEnds(checks)];
  const started = new Map(inOrder.map((check) => [check, judgeItem(check, options, review)]));
  const judging = all.map((check) => started.get(check)!);
  // After a failure, the remaining results don't matter, even if they're errors.
  for (const done of judging) done.catch(() => {});
  return judging;
}

/**
 * The first check, the last, the second, and so on. Learners need the first ones soonest. The last ones take longest,
 * and if they also began last, the other workers would have nothing left to do.
 */
function fromBothEnds(checks: readonly Check[]): Check[] {
  return checks.map((_, place) => checks.at(place % 2 === 0 ? place / 2 : -(place + 1) / 2)!);
}

/** @returns the item's first run that failed, or else didn't pass, or its very first one if they all passed */
async function judgeItem(
  item: FunctionCheck | Check,
  options: SimulatedOptions,
  review: AbortSignal,
): Promise<Done> {
  if ('scenarios' in item) return judgeInputs(item, options, review);
  const { seed, workers } = options;
  const { id, seeds = 1 } = item;
  const tasks = Array.from({ length: seeds }, (_, more): Task => ({ id, seed: seed + more }));
  const judged = await Promise.all(tasks.map((task) => workers.judge(task)));
  const failed = judged.findIndex(({ verdict }) => verdict === 'fail');
  const undecided = judged.findIndex(({ verdict }) => verdict !== 'pass');
  const index = Math.max(0, failed < 0 ? undecided : failed);
  return { judged: judged[index]!, task: tasks[index]! };
}

/** Learners wait for the first function, and then for the last one, so two workers share the inputs of each. */
async function judgeInputs(
  check: FunctionCheck,
  options: SimulatedOptions,
  review: AbortSignal,
): Promise<Done> {
  const { seed, inputs, workers, functions } = options;
  const task = { id: check.id, isFunction: true, seed, ...(inputs && { inputs }) };
  const signal = isReview(check, options) ? review : undefined;
  const isShared = check === functions?.[0] || check === functions?.at(-1);
  if (!isShared) return { judged: await workers.judge(task, signal), task };
  // The second half has the largest input, so it needs the head start.
  const second = workers.judge({ ...task, half: 'second' }, signal);
  const first = workers.judge({ ...task, half: 'first' }, signal);
  // If the first half fails, the second one doesn't matter, even if it's an error.
  second.catch(() => {});
  const judged = await first;
  return { judged: judged.verdict === 'pass' ? await second : judged, task };
}

/**
 * A failure counts only if the course's own solution passes in the same world.
 * @returns the shortest run found that shows the failure
 */
async function confirmed(failed: Done, options: SimulatedOptions): Promise<Judged> {
  const { reference, lesson, composeFile, workers } = options;
  const { judged, task } = failed;
  const { failure, steps = [] } = judged;
  if (!reference || !failure || failure.unwritten || failure.notStarted || task.isFunction) return judged;
  const isConfirmed = (run: Task) => reference.passes(run, lesson, composeFile);
  if (steps.length > 0) {
    const shorter = await reduce(failed, (run) => workers.judge(run));
    if (shorter !== failed && (await isConfirmed(shorter.task))) return shorter.judged;
  }
  if (await isConfirmed(task)) return judged;
  const { failure: _, ...rest } = judged;
  const why = "Our own solution fails this check with this seed, too. That's a bug in dsc, not in your code.";
  return {
    ...rest,
    verdict: 'inconclusive',
    problem: { why, next: 'Run dsc verify again. It will use another seed.' },
  };
}

function resultOf(
  check: Promised,
  { ms, verdict, facts, failure, problem }: Judged,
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
