import { mkdir } from 'node:fs/promises';
import * as v from 'valibot';
import { type Progress, readProgress } from '../course/workspace/progress.ts';
import { stateFolder } from '../course/workspace/workspace.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readCache } from '../machine/files/json-file.ts';
import { CHECK_STATUSES, NOT_JUDGED_REASONS, statusOf } from '../verify/outcome.ts';
import { type CheckResult, firstHintOf, firstToExplain, subjectOf } from '../verify/result.ts';

/** The verdicts from the last time `dsc verify` ran each check, in `.dsc/results.json`. */
export type Results = v.InferOutput<typeof ResultsSchema>;

const NotJudgedSchema = v.object({ reason: v.picklist(NOT_JUDGED_REASONS), why: v.string() });

const ResultsSchema = v.object({
  /** The session that was verified last. */
  session: v.number(),
  /** By session and check, in the order of the checks: a verdict, or why there's none. */
  sessions: v.record(
    v.string(),
    v.record(v.string(), v.union([v.picklist(CHECK_STATUSES), NotJudgedSchema])),
  ),
  /** How many times each session was verified as a whole. */
  runs: v.optional(v.record(v.string(), v.number())),
  /** The hints whose nudges were shown with this session's latest failures, by check. */
  hints: v.optional(v.record(v.string(), v.pipe(v.tuple([v.string(), v.string()]), v.readonly()))),
  /** The check or function that the last run's report was about, if one failed or isn't written yet. */
  latest: v.optional(v.string()),
});

/** @returns undefined if nothing has been verified here yet */
export function readResults(workspace: string): Promise<Results | undefined> {
  return readCache(fileOf(workspace), ResultsSchema);
}

/**
 * The progress, with the runs that are counted in `.dsc/` added to each session's.
 * @throws UserError like `readProgress`
 */
export async function readProgressWithRuns(workspace: string): Promise<Progress> {
  const progress = await readProgress(workspace);
  const results = await readResults(workspace);
  for (const [session, own] of Object.entries(progress.sessions)) own.runs += results?.runs?.[session] ?? 0;
  return progress;
}

/**
 * Adds a run's results to the saved ones.
 * @param whole whether the run was about the whole session, so that it replaces all earlier results
 */
export async function keepResults(
  workspace: string,
  session: number,
  results: readonly Pick<CheckResult, 'id' | 'outcome' | 'hints'>[],
  whole: boolean,
): Promise<void> {
  const before = await readResults(workspace);
  const { sessions = {}, runs = {} } = before ?? {};
  const checkStatuses = whole ? {} : { ...sessions[session] };
  const hints = whole || before?.session !== session ? {} : { ...before.hints };
  for (const { id, outcome } of results) {
    checkStatuses[id] =
      outcome.kind === 'not-judged' ? { reason: outcome.reason, why: outcome.why } : statusOf(outcome);
    delete hints[id];
  }
  // If two failures have the same culprit, the report showed the first one.
  for (const result of results.toReversed()) {
    const [nudge, where] = result.hints;
    if (firstHintOf(result) !== undefined) hints[subjectOf(result)] = [nudge, where];
  }
  const first = firstToExplain(results.filter(({ outcome }) => outcome.kind !== 'inconclusive'));
  const kept: Results = {
    session,
    sessions: { ...sessions, [session]: checkStatuses },
    runs: whole ? { ...runs, [session]: (runs[session] ?? 0) + 1 } : runs,
    hints,
    latest: first && subjectOf(first),
  };
  await mkdir(stateFolder(workspace), { recursive: true });
  await atomicWrite(fileOf(workspace), `${JSON.stringify(kept, null, 2)}\n`);
}

function fileOf(workspace: string): string {
  return stateFolder(workspace, 'results.json');
}
