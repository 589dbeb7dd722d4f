import { isFailure } from '../outcome.ts';
import type { FinishedJob, Job, JobResult } from '../pool/jobs.ts';

/**
 * How much virtual time all attempts together can take, ms: a few real seconds. It's always the same, so that
 * the same seed gives the same result.
 */
const BUDGET_MS = 150_000;

/**
 * Looks for a shorter version of a random run that broke its promise. It leaves out faults, clients, and
 * requests, as long as the promise still breaks: half of them at first, and one at a time in the end. The
 * idea is from Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input" (2002).
 */
export async function shrink(
  failed: FinishedJob,
  judge: (job: Job) => Promise<JobResult>,
  showsBug = ({ outcome }: JobResult) => isFailure(outcome),
): Promise<FinishedJob> {
  let shortest = failed;
  let steps = failed.result.steps ?? [];
  let spentMs = 0;
  const tryOnly = async (only: readonly string[]): Promise<FinishedJob> => {
    const job = { ...failed.job, only };
    const result = await judge(job);
    spentMs += result.virtualMs;
    return { job, result };
  };
  for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let at = 0; at < steps.length && spentMs < BUDGET_MS; ) {
      // Two attempts at once, because there's more than one processor.
      const attempts = [2 * size, size].map((count) => tryOnly(steps.toSpliced(at, count)));
      const shorter = (await Promise.all(attempts)).find(({ result }) => showsBug(result));
      if (shorter) {
        shortest = shorter;
        steps = [...shorter.job.only!];
      } else at += size;
    }
  }
  return shortest;
}
