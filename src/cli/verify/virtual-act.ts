import { composeFile, serviceNames } from '../../course/workspace/compose-folder.ts';
import { completeWorkspace } from '../../course/workspace/scaffold.ts';
import { packagePath } from '../../machine/package-root.ts';
import { keepRun } from '../../observe/recording/recorder.ts';
import { eventsOf } from '../../observe/recording/simulated-run.ts';
import type { JobResult } from '../../verify/pool/jobs.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import type { Reference } from '../../verify/virtual/reference.ts';
import { verifySimulated } from '../../verify/virtual/virtual-act.ts';
import type { VerifyJob } from './plan.ts';
import type { Checklist } from './present.ts';
import { runOptions } from './run-options.ts';

/** The threads that judge code in virtual time. They can be reused for many runs. */
export interface Threads {
  workers: Workers;
  reference: Reference;
}

/** A run in virtual time. */
interface VirtualRun {
  result: VerifyResult;
  events: VerifyEvent[];
  /** The first check that failed, with its recording. */
  failed: JobResult | undefined;
}

/**
 * Judges the code in virtual time, with as many seeds as requested.
 * @returns the first run that doesn't pass, or else the very first one
 */
export async function verifyVirtually(
  job: VerifyJob,
  threads: Threads,
  checklist: Checklist,
): Promise<VirtualRun> {
  const { target, options, seed } = job;
  const seeds = options.seeds ?? 1;
  if (!options.solution) await completeWorkspace(target.workspace, target.lesson);
  const first = await judgeSeed(job, threads, checklist.show);
  if (first.result.verdict !== 'pass') return first;
  for (let more = 1; more < seeds; more++) {
    checklist.step(`seed ${more + 1} of ${seeds}`);
    const other = await judgeSeed({ ...job, seed: seed + more }, threads, () => {});
    if (other.result.verdict === 'pass') continue;
    for (const result of other.result.results) {
      if (result.verdict !== 'pass') checklist.show({ type: 'check-finished', result });
    }
    return other;
  }
  return first;
}

async function judgeSeed(
  job: VerifyJob,
  { workers, reference }: Threads,
  show: Checklist['show'],
): Promise<VirtualRun> {
  const events: VerifyEvent[] = [];
  const onEvent = (event: VerifyEvent) => {
    events.push(event);
    show(event);
  };
  let failed: JobResult | undefined;
  const onRecording = (judged: JobResult) => {
    failed = judged;
  };
  const result = await verifySimulated({
    ...runOptions(job, onEvent),
    composeFile: composeFile(packagePath(), job.target.lesson),
    functions: job.functions,
    workers,
    reference,
    onRecording,
  });
  return { result, events, failed };
}

/**
 * Records a run, so that it can be replayed, and so that the panel shows its verdict.
 * @returns its id for `dsc replay`; undefined if the recording fails, which doesn't change the verdict
 */
export async function recordVirtual(
  { events, failed }: VirtualRun,
  { target }: VerifyJob,
): Promise<string | undefined> {
  const services = await serviceNames(composeFile(packagePath(), target.lesson));
  const recording = failed?.recording ?? { messages: [], output: {}, states: [] };
  const happened = eventsOf({ ...target, services, events: failed?.events ?? [], recording });
  return keepRun(target.workspace, happened, events).catch(() => undefined);
}
