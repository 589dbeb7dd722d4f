import { mkdir } from 'node:fs/promises';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { readJson } from '../../machine/files/files.ts';
import type { Hints } from '../../verify/check.ts';
import {
  type CheckResult,
  firstToExplain,
  type NotJudged,
  nudgeOf,
  type Standing,
  standingOf,
} from '../../verify/verdict.ts';

/** The verdicts from the last time `dsc verify` ran each check, in `.dsc/results.json`. */
export interface Results {
  /** The session that was verified last. */
  session: number;
  /** By session and check, in the order of the checks: a verdict, or why there's none. */
  sessions: Record<string, Record<string, Standing | Pick<NotJudged, 'reason' | 'why'>>>;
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
 * @param results the results of the checks that ran
 * @param whole whether all checks of the session were requested; if so, earlier verdicts of checks that
 * didn't run are dropped
 */
export async function keepResults(
  workspace: string,
  session: number,
  results: readonly Pick<CheckResult, 'id' | 'verdict' | 'hints' | 'failure' | 'toWrite'>[],
  whole: boolean,
  notJudged: readonly NotJudged[] = [],
  seed = 0,
): Promise<void> {
  const { sessions = {}, runs = {}, hints: before, session: last } = (await readResults(workspace)) ?? {};
  const verdicts = Object.fromEntries([
    ...results.map((result) => [result.id, standingOf(result)]),
    ...notJudged.map(({ id, reason, why }) => [id, { reason, why }]),
  ]);
  const failed = results.flatMap((result) =>
    standingOf(result) === 'fail' ? { ...result, id: result.failure?.culprit ?? result.id } : [],
  );
  const first = results.find((result) => standingOf(result) === 'fail');
  const isOpen = ([id]: [string, unknown]) => !whole && last === session && !(id in verdicts);
  const stillFailing = Object.entries(before ?? {}).filter(isOpen);
  const kept: Results = {
    session,
    sessions: { ...sessions, [session]: whole ? verdicts : { ...sessions[session], ...verdicts } },
    runs: whole ? { ...runs, [session]: (runs[session] ?? 0) + 1 } : runs,
    hints: {
      ...Object.fromEntries(stillFailing),
      // If two failures have the same culprit, the first one was shown.
      ...Object.fromEntries(
        failed.toReversed().flatMap((each) => (nudgeOf(each) ? [[each.id, each.hints]] : [])),
      ),
    },
    latest: failed[0]?.id ?? firstToExplain(results)?.toWrite?.name,
    failed: first && { id: first.id, seed },
  };
  await mkdir(stateFolder(workspace), { recursive: true });
  await atomicWrite(fileOf(workspace), `${JSON.stringify(kept, null, 2)}\n`);
}

function fileOf(workspace: string): string {
  return stateFolder(workspace, 'results.json');
}
