/** Shows what the bug in one function does to a cluster. */
import type { Check } from '../check.ts';
import type { FunctionCheck } from '../functions/function-check.ts';
import { loadFunctions } from '../functions/load-functions.ts';
import { sameName } from '../functions/names.ts';
import { loadChecks } from '../load-checks.ts';
import type { FinishedJob, Job, JobResult } from '../pool/jobs.ts';
import type { Copies, Platform } from '../pool/platform.ts';
import { type Code, prepare, prepareCode } from '../pool/prepare.ts';
import { Workers } from '../pool/workers.ts';
import { judgeInOrder, type VerifyEvent } from '../run.ts';
import { DEEP } from '../seeds.ts';
import { VIRTUAL_PATIENCE } from '../trial/patience.ts';
import type { Simulation } from './bad-days.ts';
import { copyWithOurVersions } from './patched-copy.ts';
import { shrink } from './shrink.ts';
import { unlessAborted, verifySimulated } from './virtual-act.ts';

/** How many bad days are tried. Every other check is tried once. */
const BAD_DAYS = 12;
/** How many more are tried after those, with deep seeds. Their stories are longer, so they come last. */
const DEEP_DAYS = 24;

/** The search runs while the learner works, so it leaves most of a large machine alone. */
const THREADS = 2;

export interface DamageOptions extends Code {
  /** The function's name, in either language. If it fails because of another one, the search is about that one. */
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

/** Why there's no damage to show. It's `unclear` if the function isn't written, can't be called, or isn't to blame. */
export type NoDamage = 'passes' | 'unclear' | 'not-found';

/**
 * Looks for a cluster that the bug in this function breaks, in virtual time. Other functions that are wrong or
 * unwritten are replaced with ours, in a copy. It has its own threads, and tries a fixed number of runs.
 * @throws the signal's reason if it aborts, which ends the threads at once
 */
export async function findDamage(options: DamageOptions, platform: Platform): Promise<Damage | NoDamage> {
  const { lesson, name, signal } = options;
  const { openCopies } = await platform.tools();
  signal.throwIfAborted();
  const copies = openCopies();
  const threads = {
    workers: new Workers(platform, Math.min(THREADS, platform.processors)),
    control: new Workers(platform, 1),
  };
  const close = () => Promise.all([threads.workers.close(), threads.control.close()]);
  signal.addEventListener('abort', close);
  try {
    // In a mixed cluster, the bug is usually in one language, so all nodes run that one.
    for (const language of new Set(options.languages)) {
      const search = { ...options, ...threads, languages: [language], copies };
      const functions = await loadFunctions(lesson.number, language);
      const named = functions.find(({ id }) => sameName(id, name))!;
      // The first function gets all of its inputs, even if it's from an earlier session.
      const calls = { functions: [...new Set([named, ...functions])], checks: [], all: true };
      const { results } = await verifySimulated({ ...search, ...calls, onEvent() {} });
      const resultOf = ({ id }: FunctionCheck) => results.find((result) => result.id === id);
      const culprits = results.map(({ failure }) => failure?.culprit);
      const culprit = culprits.includes(named.id) ? named.id : resultOf(named)?.failure?.culprit;
      const own = functions.find(({ id }) => id === culprit);
      const others = functions.filter((each) => each !== own && resultOf(each)?.verdict === 'fail');
      if (own) return (await damageOf(own, others, search)) ?? 'not-found';
      if (resultOf(named)?.verdict !== 'pass') return 'unclear';
    }
    return 'passes';
  } finally {
    signal.removeEventListener('abort', close);
    await close();
    await copies.remove();
  }
}

interface Search extends DamageOptions {
  /** They run the code with the bug. */
  workers: Workers;
  /** They run the same code with our version of the function. */
  control: Workers;
  copies: Copies;
}

async function damageOf(own: FunctionCheck, others: FunctionCheck[], search: Search) {
  const { lesson, workers, control, copies, seed, signal } = search;
  const theirs = { ...search, ...(await prepareCode(search, workers.platform)) };
  const buggy = await copyWithOurVersions(theirs, others, copies);
  const fixed = await copyWithOurVersions(theirs, [...others, own], copies);
  if (!buggy || !fixed) return undefined;
  const setups = [buggy, fixed].map((code) => prepare(code, workers.platform, signal));
  const [withBug, without] = await Promise.all(setups).catch(() => []);
  signal.throwIfAborted();
  if (!withBug || !without) return undefined;
  workers.setUp(withBug);
  control.setUp(without);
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
  const promise = check.promise.replace(/^.(?![A-Z])/, (first) => first.toLowerCase());
  return { sentence: failure.damage ?? `it breaks the promise that ${promise}`, result, events, failed };
}

/** The runs to try, in order. Checks from the function's own section of the book are the most likely to break. */
function jobsFor({ chapter }: FunctionCheck, checks: readonly Check[], seed: number): Job[] {
  const others = checks.slice(0, -1);
  const once = (isNear: boolean) =>
    others.flatMap((each) => ((each.chapter === chapter) === isNear ? { id: each.id, seed } : []));
  const daysFrom = (first: number, length: number) =>
    Array.from({ length }, (_, day) => ({ id: checks.at(-1)!.id, seed: first + day }));
  const days = [...daysFrom(seed, BAD_DAYS), ...daysFrom(DEEP + ((seed + BAD_DAYS) % DEEP), DEEP_DAYS)];
  return [...once(true), ...days.slice(0, 2), ...once(false), ...days.slice(2)];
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
    if (best && job.seed >= DEEP && best.job.seed < DEEP) break;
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
