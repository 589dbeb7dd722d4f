import { readDateStamp } from '../../machine/files/date-stamp.ts';
import { type CheckStatus, isProblem } from '../../verify/outcome.ts';
import { type CheckResult, statusOfRun } from '../../verify/result.ts';
import type { ClusterEvent, RecordedEvent } from '../model/events.ts';
import { stepsOf } from '../model/replay.ts';
import { readRunFile, runIds } from './run-file.ts';

/** A recorded run of `dsc verify`. */
export interface RunSummary {
  id: string;
  /** Epoch ms at which it started. */
  at: number;
  session: number;
  title: string;
  /** Null if it wasn't finished, or is still running. */
  verdict: CheckStatus | null;
  /** Ids of the checks that didn't pass. */
  failed: string[];
  /** Set if it only adds to the run before it. See `CheckResult.impactOf`. */
  impactOf: string | undefined;
}

/** The recorded runs of a workspace, newest first. */
export async function listRuns(workspace: string): Promise<RunSummary[]> {
  const ids = await runIds(workspace);
  const runs = await Promise.all(ids.map(async (id) => summary(id, await readRunFile(workspace, id))));
  return runs.filter((run) => run !== undefined);
}

/**
 * What happened in a recorded run.
 * @param id as `dsc replay` takes it
 * @returns undefined if there's no such run
 */
export async function readRun(workspace: string, id: string): Promise<ClusterEvent[] | undefined> {
  const known = (await runIds(workspace)).includes(id);
  return known ? readRunFile(workspace, id) : undefined;
}

/**
 * The newest run in which this check didn't pass (or any check, if none is named). If there's no such run,
 * the newest one.
 * @returns undefined if nothing was recorded
 */
export async function newestFailed(
  workspace: string,
  check?: string,
): Promise<{ id: string; events: ClusterEvent[] } | undefined> {
  let newest: { id: string; events: ClusterEvent[] } | undefined;
  for (const id of await runIds(workspace)) {
    const events = await readRunFile(workspace, id);
    const run = summary(id, events);
    if (!run) continue;
    if (check === undefined ? run.failed.length > 0 : run.failed.includes(check)) return { id, events };
    newest ??= { id, events };
  }
  return newest;
}

/** What happened in a session's newest run; nothing if none is recorded. */
export async function newestOfSession(workspace: string, session: number): Promise<ClusterEvent[]> {
  for (const id of await runIds(workspace)) {
    const events = await readRunFile(workspace, id);
    if (summary(id, events)?.session === session) return events;
  }
  return [];
}

/** The results of the checks of a run, in order. */
export function checkResults(events: readonly ClusterEvent[]): CheckResult[] {
  return events.flatMap((event) =>
    event.type === 'verify' && event.event.type === 'check-finished' ? [event.event.result] : [],
  );
}

/**
 * The check with this id. Without an id, the one that shows a wrong function's impact, or else the first that didn't
 * pass, if possible one with steps to replay.
 */
export function chosenCheck(events: readonly ClusterEvent[], id?: string): CheckResult | undefined {
  const results = checkResults(events);
  if (id !== undefined) return results.find((result) => result.id === id);
  const open = results.filter(isOpen);
  const added = open.find(({ impactOf }) => impactOf);
  return added ?? open.find((result) => stepsOf(result).length > 0) ?? open[0];
}

/** A run's events, without what happened in the worlds of its other checks. */
export function eventsOfCheck(events: readonly RecordedEvent[], id: string): ClusterEvent[] {
  return events.filter(({ check = id }) => check === id);
}

/** Code that isn't written yet has nothing to replay. */
function isOpen({ outcome }: CheckResult): boolean {
  return isProblem(outcome) && outcome.kind !== 'to-write';
}

function summary(id: string, events: readonly ClusterEvent[]): RunSummary | undefined {
  const cluster = events.find((event) => event.type === 'cluster')?.cluster;
  if (!cluster) return undefined;
  const verifyEvents = events.flatMap((event) => (event.type === 'verify' ? [event.event] : []));
  const started = verifyEvents.find((event) => event.type === 'started');
  const finished = verifyEvents.find((event) => event.type === 'finished');
  return {
    id,
    at: readDateStamp(id),
    session: started?.session ?? cluster.session,
    title: finished?.result.title ?? cluster.title,
    verdict: finished ? statusOfRun(finished.result) : null,
    impactOf: finished?.result.results.find(({ impactOf }) => impactOf)?.impactOf,
    failed: checkResults(events)
      .filter(isOpen)
      .map((check) => check.id),
  };
}
