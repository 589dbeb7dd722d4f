import { NOT_ON_THIS_SYSTEM } from '../machine/user-error.ts';
import type { Stack } from '../stack/stack.ts';
import { NodeDidNotStart } from '../stack/startup/node-did-not-start.ts';
import type { Check } from './check.ts';
import { helpWith } from './report/help.ts';
import type { Run, RunOptions } from './run.ts';
import { attemptCheck } from './trial/attempt.ts';
import { PORT_TAKEN } from './trial/other-causes.ts';
import { MeasuredPatience } from './trial/patience.ts';
import {
  CheckEnded,
  type CheckResult,
  Inconclusive,
  type NotJudged,
  overall,
  PromiseBroken,
  type VerifyResult,
} from './verdict.ts';

const MAX_ATTEMPTS = 2;

/**
 * Runs the checks, in order, against the live nodes. Whatever a check did to the stack is undone before the
 * next one starts. Each check's randomness depends only on the seed and its own id, so with `--only`, a check
 * does exactly what it did in the full run. Checks that need virtual time are left out.
 * @returns the verdicts with their evidence
 */
export async function verify(options: RunOptions & { stack: Stack }): Promise<VerifyResult> {
  const { lesson, stack, languages, seed, onEvent } = options;
  const checks = options.checks.filter(({ seeds }) => seeds === undefined);
  const began = performance.now();
  const patience = new MeasuredPatience();
  const run: Run = { ...options, patience };
  const results: CheckResult[] = [];
  const notJudged: NotJudged[] = [];
  const names = checks.map(({ id, promise }) => ({ id, promise }));
  onEvent({ type: 'started', session: lesson.number, runtime: stack.runtimeName, seed, checks: names });
  process.on('unhandledRejection', forgetLateVerdict);
  try {
    for (const check of checks) {
      options.signal.throwIfAborted();
      onEvent({ type: 'check-started', id: check.id, promise: check.promise });
      const result = await runCheck(check, run, results.length === 0);
      if (result.problem?.code === NOT_ON_THIS_SYSTEM) {
        notJudged.push({ id: check.id, promise: check.promise, why: result.problem.why });
        continue;
      }
      results.push(result);
      onEvent({ type: 'check-finished', result });
      const hopeless = result.verdict === 'environment' || result.failure?.notStarted !== undefined;
      if (hopeless || (result.verdict !== 'pass' && !options.all)) break;
    }
  } finally {
    process.off('unhandledRejection', forgetLateVerdict);
    patience.stop();
  }
  const result: VerifyResult = {
    session: lesson.number,
    title: lesson.title,
    runtime: stack.runtimeName,
    languages: [...languages],
    seed,
    verdict: overall(results),
    ms: performance.now() - began,
    patience: patience.factor,
    results,
    acts: [{ runtime: stack.runtimeName, checks: results.length, ms: performance.now() - began }],
    notRun: names.slice(results.length + notJudged.length),
    notJudged,
  };
  onEvent({ type: 'finished', result });
  return result;
}

/**
 * Runs a check, and runs it again if there was no verdict. The second time, a node that lost its port to
 * another program gets a new one. A broken promise is final.
 * @param first whether this is the first check, so the nodes might still be as the learner left them
 */
async function runCheck(check: Check, run: Run, first: boolean): Promise<CheckResult> {
  const began = performance.now();
  for (let attempt = 1; ; attempt++) {
    run.patience.measure();
    const outcome = await attemptCheck(check, run, first || attempt > 1);
    const isOpen = outcome.verdict === 'inconclusive' || outcome.problem?.code === PORT_TAKEN;
    if (isOpen && attempt < MAX_ATTEMPTS) continue;
    return {
      id: check.id,
      promise: check.promise,
      chapter: check.chapter,
      hints: helpWith(check, outcome.failure, run.languages),
      ms: performance.now() - began,
      attempts: attempt,
      ...outcome,
    };
  }
}

/** A check can be over while one of its calls is still waiting. The result of that call no longer matters. */
function forgetLateVerdict(reason: unknown): void {
  if (reason instanceof DOMException) return; // Interrupted, or the check's deadline.
  const decided = [CheckEnded, PromiseBroken, Inconclusive, NodeDidNotStart];
  if (decided.some((kind) => reason instanceof kind)) return;
  throw reason;
}
