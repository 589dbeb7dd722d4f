import { isDeepStrictEqual } from 'node:util';
import type { JobResult, PolledView } from '../pool/jobs.ts';
import type { Workers } from '../pool/workers.ts';

/**
 * Repeats a failed run to get the system's view at each step of its timeline.
 * @param workers the threads that ran it, with the same code
 * @returns none if it can't be repeated, or if polling has changed what happens
 * @throws like `Workers.judge`
 */
export async function findViews(failed: JobResult, workers: Workers): Promise<PolledView[]> {
  if (!failed.withPolls) return [];
  const polled = await workers.judge(failed.withPolls);
  return isDeepStrictEqual(stepsIn(polled), stepsIn(failed)) ? (polled.views ?? []) : [];
}

/** Polls can take a few microseconds of the nodes' time, so the steps' times can differ. */
function stepsIn({ outcome }: JobResult) {
  const rows = outcome.kind === 'broken' ? outcome.timeline.rows : [];
  return rows.filter(({ kind }) => kind !== 'print').map(({ from, to, label }) => [from, to, label]);
}
