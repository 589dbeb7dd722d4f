import { NOT_ON_THIS_SYSTEM } from '../machine/user-error.ts';
import type { Stack } from '../stack/stack.ts';
import { NodeDidNotStart } from '../stack/startup/node-did-not-start.ts';
import type { Check } from './check.ts';
import { canBeLive } from './decide.ts';
import { explainStart } from './report/explain.ts';
import { type Judge, type Judgment, judgeInOrder, type Run, type RunOptions } from './run.ts';
import { deepSeed, trySeeds } from './seeds.ts';
import { attemptCheck } from './trial/attempt.ts';
import { PORT_TAKEN } from './trial/other-causes.ts';
import { MeasuredPatience, VIRTUAL_PATIENCE } from './trial/patience.ts';
import { CheckEnded, Inconclusive, PromiseBroken, type VerifyResult } from './verdict.ts';

const MAX_ATTEMPTS = 2;

/** How many bad days a program that's built from scratch gets on live nodes. Each takes ten or twenty seconds. */
const BAD_DAYS = 3;

/**
 * Runs the checks, in order, against the live nodes. Each starts with new nodes and empty
 * data, except as `canFollow` allows. Each check's randomness depends only on the seed and its own id, so with `--only`, a check
 * does exactly what it did in the full run. Checks that need virtual time are left out.
 * @returns the verdicts with their evidence
 */
export async function verifyLive(options: RunOptions & { stack: Stack }): Promise<VerifyResult> {
  const patience = new MeasuredPatience();
  let before: Check | undefined;
  const judge: Judge<Check> = {
    runtime: options.stack.runtimeName,
    patience,
    async judge(check, earlier) {
      const last = earlier.at(-1);
      const passed = last?.verdict === 'pass' && last.id === before?.id ? before : undefined;
      const run = { ...options, patience, keepsNodes: !options.fromScratch && canFollow(passed, check) };
      before = check;
      const judgment = await (check.deepSeeds ? runBadDays(check, run) : runCheck(check, run));
      const { verdict, problem } = judgment;
      if (verdict === 'pass' && check.liveCannotShow)
        return { reason: 'not-live', why: `Live nodes can't show ${check.liveCannotShow}.` };
      return problem?.code === NOT_ON_THIS_SYSTEM ? { reason: 'platform', why: problem.why } : judgment;
    },
    endsRun({ verdict, failure }) {
      const isHopeless = verdict === 'environment' || failure?.notStarted !== undefined;
      return isHopeless || (verdict !== 'pass' && !options.all);
    },
  };
  process.on('unhandledRejection', forgetLateVerdict);
  try {
    return await judgeInOrder(options.checks.filter(canBeLive), judge, options);
  } finally {
    process.off('unhandledRejection', forgetLateVerdict);
    patience.stop();
  }
}

/** Whether a check can use another's nodes, which saves every guided pass some seconds. `live` checks edit no files. */
function canFollow(before: Check | undefined, check: Check): boolean {
  const nodesOf = ({ services, settings }: Check) => JSON.stringify([services, settings]);
  return Boolean(before?.live && check.live) && nodesOf(before!) === nodesOf(check);
}

/** From scratch, runs a check with one deep seed after another, until one doesn't pass. Guided code gets an ordinary day. */
async function runBadDays(check: Check, run: Run): Promise<Judgment> {
  const began = performance.now();
  const seeds = run.fromScratch
    ? { first: deepSeed(run.seed), count: BAD_DAYS }
    : { first: run.seed, count: 1 };
  const { worst } = await trySeeds(seeds, (seed) => runCheck(check, { ...run, seed }));
  const days = seeds.count === 1 ? 'a bad day' : `${seeds.count} bad days`;
  const fact = `${days} on live nodes, where dsc can't vary the cluster's size, slow down disks, or skip time`;
  return { ...worst, facts: [fact, ...worst.facts], ms: performance.now() - began };
}

/** The result if the code doesn't even build. It's the first check that fails, like when a node exits at once. */
export function notBuilt(error: NodeDidNotStart, options: RunOptions): Promise<VerifyResult> {
  const failure = explainStart(error, Date.now());
  const judge = async () => ({ verdict: 'fail' as const, ms: 0, attempts: 1, facts: [], failure });
  return judgeInOrder(
    options.checks,
    { runtime: 'build', patience: VIRTUAL_PATIENCE, judge, endsRun: () => true },
    options,
  );
}

/**
 * Runs a check, and runs it again if there was no verdict. The second time, a node that lost its port to
 * another program gets a new one. A broken promise is final.
 */
async function runCheck(check: Check, run: Run): Promise<Judgment> {
  const began = performance.now();
  for (let attempt = 1; ; attempt++) {
    run.patience.measure();
    const outcome = await attemptCheck(check, attempt === 1 ? run : { ...run, keepsNodes: false });
    const isOpen = outcome.verdict === 'inconclusive' || outcome.problem?.code === PORT_TAKEN;
    if (isOpen && attempt < MAX_ATTEMPTS) continue;
    return { ms: performance.now() - began, attempts: attempt, ...outcome };
  }
}

/** A check can be over while one of its calls is still waiting. The result of that call no longer matters. */
function forgetLateVerdict(reason: unknown): void {
  if (reason instanceof DOMException) return; // Interrupted, or the check's deadline.
  const decided = [CheckEnded, PromiseBroken, Inconclusive, NodeDidNotStart];
  if (decided.some((kind) => reason instanceof kind)) return;
  throw reason;
}
