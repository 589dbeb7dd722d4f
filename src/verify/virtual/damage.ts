/** Shows what the bug in one function does to a cluster. */
import { join } from 'node:path';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import type { Check } from '../check.ts';
import type { FunctionCheck } from '../functions/function-check.ts';
import { isCalled, loadFunctions } from '../functions/load-functions.ts';
import { loadChecks } from '../load-checks.ts';
import type { FinishedJob, Job, JobResult } from '../pool/jobs.ts';
import { type Code, prepare } from '../pool/prepare.ts';
import { Workers } from '../pool/workers.ts';
import { judgeInOrder, type VerifyEvent } from '../run.ts';
import { VIRTUAL_PATIENCE } from '../trial/patience.ts';
import { standingOf } from '../verdict.ts';
import type { Simulation } from './bad-days.ts';
import { copyWithOurVersions } from './patched-copy.ts';
import { shrink } from './shrink.ts';
import { unlessAborted, verifySimulated } from './virtual-act.ts';

/** How many bad days are tried before most other checks, and how many after them. */
const BAD_DAYS = { first: 2, last: 10 };

/** The search runs while the learner works, so it leaves most of a large machine alone. */
const THREADS = 2;

export interface DamageOptions extends Code {
  /** The function's name, in either language. */
  name: string;
  /** With the same code, the same seed gives the same story. */
  seed: number;
  signal: AbortSignal;
}

/** A run that breaks a promise, and keeps it with our version of the function. Its paths and lines are the learner's. */
export interface Damage extends Omit<Simulation, 'runs'> {
  /** Without a capital or a period: `node1 and node3 both lead in term 4`. */
  sentence: string;
}

/** Why there's no damage to show: the function passes, it can't be called (yet), or nothing broke. */
export type NoDamage = 'passes' | 'not-callable' | 'not-found';

/**
 * Looks for a cluster that the bug in this function breaks, in virtual time. Other functions that are wrong or
 * unwritten are replaced with ours, in a copy. It has its own threads, and tries a fixed number of runs.
 * @throws the signal's reason if it aborts, which ends the threads at once
 */
export async function findDamage(options: DamageOptions): Promise<Damage | NoDamage> {
  const { lesson, name, signal } = options;
  signal.throwIfAborted();
  const folder = createCodeFolder('damage');
  const threads = { workers: new Workers(THREADS), control: new Workers(1) };
  const close = () => Promise.all([threads.workers.close(), threads.control.close()]);
  signal.addEventListener('abort', close);
  try {
    // In a mixed cluster, the bug is usually in one language, so all nodes run that one.
    for (const language of new Set(options.languages)) {
      const search = { ...options, ...threads, languages: [language], folder };
      const functions = await loadFunctions(lesson.number, language);
      const { results } = await verifySimulated({
        ...search,
        functions,
        checks: [],
        all: true,
        onEvent() {},
      });
      const own = functions.find((each) => isCalled(each, name))!;
      const resultOf = ({ id }: FunctionCheck) => results.find((result) => result.id === id);
      const others = functions.filter((each) => each !== own && resultOf(each)?.verdict === 'fail');
      const failed = results.filter((result) => standingOf(result) === 'fail');
      if (failed.some(({ id, failure }) => failure!.account && [id, failure!.culprit].includes(own.id)))
        return (await damageOf(own, others, search)) ?? 'not-found';
      if (resultOf(own)?.verdict !== 'pass') return 'not-callable';
    }
    return 'passes';
  } finally {
    signal.removeEventListener('abort', close);
    await close();
    await removeFolder(folder);
  }
}

interface Search extends DamageOptions {
  /** They run the code with the bug. */
  workers: Workers;
  /** They run the same code with our version of the function. */
  control: Workers;
  /** For the copies of the code. */
  folder: string;
}

async function damageOf(
  own: FunctionCheck,
  others: FunctionCheck[],
  search: Search,
): Promise<Damage | undefined> {
  const { lesson, workers, control, folder, seed, signal } = search;
  const buggy = await copyWithOurVersions(search, others, join(folder, 'buggy'));
  const fixed = await copyWithOurVersions(search, [...others, own], join(folder, 'fixed'));
  if (!buggy || !fixed) return undefined;
  const setups = await Promise.all(
    [buggy, fixed].map((copy) => prepare(copy, signal).catch(() => undefined)),
  );
  signal.throwIfAborted();
  if (!setups[0] || !setups[1]) return undefined;
  workers.setUp(setups[0]);
  control.setUp(setups[1]);
  const checks = await loadChecks(lesson.number);
  const found = await unlessAborted(bestRun(jobsFor(own, checks, seed), search), signal);
  if (!found) return undefined;
  const check = checks.find(({ id }) => id === found.job.id)!;
  const failed = buggy.asLearners(found.result);
  // A check's hints guess at the mistake, so they can only lead away from its place.
  const { hints: _, ...seen } = failed.failure!;
  const blame = `With our version of \`${own.id}\`, the same run passes.`;
  const failure = { ...seen, place: fixed.placeOf(own), blame, culprit: own.id, chapter: own.chapter };
  const judge = async () => ({ verdict: 'fail' as const, ms: failed.ms, attempts: 1, facts: [], failure });
  const events: VerifyEvent[] = [];
  const result = await judgeInOrder(
    [check],
    { runtime: 'simulated', patience: VIRTUAL_PATIENCE, judge, endsRun: () => true },
    { ...search, checks: [check], all: false, onEvent: (event) => events.push(event) },
  );
  return {
    sentence: failure.damage ?? `it breaks the promise "${check.promise}"`,
    result,
    events,
    failed,
  };
}

/** The runs to try, in order. Checks from the function's own section of the book are the most likely to break. */
function jobsFor({ chapter }: FunctionCheck, checks: readonly Check[], seed: number): Job[] {
  const badDay = checks.at(-1)!;
  const days = Array.from({ length: BAD_DAYS.first + BAD_DAYS.last }, (_, day) => ({
    id: badDay.id,
    seed: seed + day,
  }));
  const once = (isNear: boolean) =>
    checks
      .filter((each) => each !== badDay && (each.chapter === chapter) === isNear)
      .map(({ id }) => ({ id, seed }));
  return [...once(true), ...days.slice(0, BAD_DAYS.first), ...once(false), ...days.slice(BAD_DAYS.first)];
}

/** The first confirmed failure that says what its damage is, or else the first confirmed one, shrunk. */
async function bestRun(jobs: readonly Job[], { workers, control }: Search): Promise<FinishedJob | undefined> {
  const isOwn = async ({ job }: FinishedJob) => (await control.judge(job)).verdict === 'pass';
  const running: Promise<JobResult>[] = [];
  let best: FinishedJob | undefined;
  for (const [index, job] of jobs.entries()) {
    for (const next of jobs.slice(running.length, index + THREADS)) running.push(workers.judge(next));
    // A run that's no longer needed doesn't matter, even if it's an error.
    running.at(-1)!.catch(() => {});
    const result = await running[index]!;
    if (result.unsimulated) break;
    const { failure } = result;
    if (!failure || (best && !failure.damage) || !(await isOwn({ job, result }))) continue;
    best = { job, result };
    if (failure.damage) break;
  }
  if (!best) return undefined;
  const { damage } = best.result.failure!;
  const shorter = await shrink(best, async (job) => {
    const result = await workers.judge(job);
    return damage && !result.failure?.damage ? { ...result, verdict: 'inconclusive' } : result;
  });
  return shorter !== best && (await isOwn(shorter)) ? shorter : best;
}
