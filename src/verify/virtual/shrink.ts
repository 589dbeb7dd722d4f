import { hasRunAway, isFailure } from '../outcome.ts';
import type { FinishedJob, Job, JobResult } from '../pool/jobs.ts';

/**
 * How much virtual time all attempts together can take, ms: a few real seconds. It's always the same, so that
 * the same seed gives the same result.
 */
const BUDGET_MS = 150_000;

/**
 * Looks for a shorter version of a random run that failed its check. It tries fewer nodes first. Then it leaves out
 * faults, clients, and requests, as long as the check still fails: half of them at first, and one at a time in the
 * end. The idea is from Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (2002).
 */
export async function shrink(
  failed: FinishedJob,
  judge: (job: Job) => Promise<JobResult>,
  showsBug = ({ outcome }: JobResult) => isFailure(outcome),
  budgetMs = BUDGET_MS,
): Promise<FinishedJob> {
  let spentMs = 0;
  const run = async (job: Job): Promise<FinishedJob> => {
    const result = await judge(job);
    // Code that runs away takes seconds each time, and leaves no run to show.
    spentMs += hasRunAway(result.outcome) ? Infinity : result.virtualMs;
    return { job, result };
  };
  /** Runs the jobs in parallel, and returns the first one in the list that shows the bug. */
  const firstWithBug = async (jobs: Job[]) =>
    (await Promise.all(jobs.map(run))).find(({ result }) => showsBug(result) && !hasRunAway(result.outcome));

  let shortest = failed;
  for (const size of failed.result.smallerSizes ?? []) {
    // Another size changes every random choice, so the bug gets more than one chance to show.
    const smaller = await firstWithBug(
      [0, 1].map((offset) => ({ ...failed.job, size, seed: failed.job.seed + offset })),
    );
    if (smaller) shortest = smaller;
    if (smaller || spentMs > budgetMs / 2) break;
  }

  let steps: readonly string[] = shortest.result.steps ?? [];
  for (let count = Math.ceil(steps.length / 2); count >= 1; count = Math.floor(count / 2)) {
    let at = 0;
    while (at < steps.length && spentMs < budgetMs) {
      const jobs = [2 * count, count].map((leftOut) => ({
        ...shortest.job,
        only: steps.toSpliced(at, leftOut),
      }));
      const shorter = await firstWithBug(jobs);
      if (shorter?.job.only) {
        shortest = shorter;
        steps = shorter.job.only;
      } else {
        at += count;
      }
    }
  }
  return shortest;
}
