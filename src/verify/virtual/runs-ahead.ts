import { isFailure } from '../outcome.ts';
import type { Job, JobResult } from '../pool/jobs.ts';

/** Keeps two threads busy with jobs whose results are needed in order, and only until one fails. */
export class RunsAhead {
  readonly #jobs: readonly Job[];
  readonly #judge: (job: Job) => Promise<JobResult>;
  readonly #runs: Promise<JobResult>[] = [];
  /** The index of the job that the caller is waiting for. */
  #awaited = Number.POSITIVE_INFINITY;

  constructor(jobs: readonly Job[], judge: (job: Job) => Promise<JobResult>) {
    this.#jobs = jobs;
    this.#judge = judge;
  }

  /** @param index one more than in the last call, from 0 @throws like `judge` */
  async resultOf(index: number): Promise<JobResult> {
    if (this.#runs.length === index) this.#beginNext();
    // The first run is often the only one that's needed.
    if (index > 0 && this.#runs.length === index + 1) this.#beginNext();
    this.#awaited = index;
    try {
      return await this.#runs[index]!;
    } finally {
      this.#awaited = Number.POSITIVE_INFINITY;
    }
  }

  #beginNext(): void {
    const index = this.#runs.length;
    const job = this.#jobs[index];
    if (!job) return;
    const run = this.#judge(job);
    this.#runs.push(run);
    // One run can take a hundred times as long as another, and the other thread shouldn't wait for it.
    const goOn = ({ outcome }: JobResult) => {
      if (index > this.#awaited && !isFailure(outcome)) this.#beginNext();
    };
    // A run that's no longer needed doesn't matter, even if it's an error.
    run.then(goOn, () => {});
  }
}
