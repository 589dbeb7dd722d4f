import { mkdir } from 'node:fs/promises';
import { type Progress, readProgress } from '../course/workspace/progress.ts';
import { stateFolder } from '../course/workspace/workspace.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readJson } from '../machine/files/files.ts';
import type { Hints } from '../verify/check.ts';
import type { CheckStatus, NotJudged } from '../verify/outcome.ts';
import { isFailure, statusOf } from '../verify/outcome.ts';
import { type CheckResult, firstHintOf, firstToExplain, subjectOf } from '../verify/result.ts';

/** The verdicts from the last time `dsc verify` ran each check, in `.dsc/results.json`. */
export interface Results {
  /** The session that was verified last. */
  session: number;
  /** By session and check, in the order of the checks: a verdict, or why there's none. */
  sessions: Record<string, Record<string, CheckStatus | Pick<NotJudged, 'reason' | 'why'>>>;
  /** How many times each session was verified as a whole. */
  runs?: Record<string, number>;
  /** The hints whose nudges were shown with this session's latest failures, by check. */
  hints?: Record<string, Hints>;
  /** The check or function that the last run's report was about, if one failed or isn't written yet. */
  latest?: string | undefined;
  /** The check or function that failed first in the last run, and that run's seed. */
  failed?: { id: string; seed: number } | undefined;
}

/** @returns undefined if nothing has been verified here yet */
export function readResults(workspace: string): Promise<Results | undefined> {
  const isWhole = ({ session, sessions }: Results) =>
    typeof session === 'number' && Object.values(sessions).every((verdicts) => verdicts instanceof Object);
  return readJson(fileOf(workspace), isWhole);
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
  seed = 0,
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
    if (firstHintOf(result)) hints[subjectOf(result)] = result.hints;
  }
  const first = firstToExplain(results.filter(({ outcome }) => outcome.kind !== 'inconclusive'));
  const kept: Results = {
    session,
    sessions: { ...sessions, [session]: checkStatuses },
    runs: whole ? { ...runs, [session]: (runs[session] ?? 0) + 1 } : runs,
    hints,
    latest: first && subjectOf(first),
    failed: first && isFailure(first.outcome) ? { id: first.id, seed } : undefined,
  };
  await mkdir(stateFolder(workspace), { recursive: true });
  await atomicWrite(fileOf(workspace), `${JSON.stringify(kept, null, 2)}\n`);
}

function fileOf(workspace: string): string {
  return stateFolder(workspace, 'results.json');
}
