import { courseLanguages } from '../course/lessons/languages.ts';
import type { RecordedEvent } from '../observe/model/events.ts';
import { noteJudgedCode, versionsOf } from '../observe/recording/judged-code.ts';
import { announceRun } from '../observe/recording/pending-run.ts';
import { newestOfSession } from '../observe/recording/runs.ts';
import type { Code } from '../verify/pool/code.ts';
import type { VerifyResult } from '../verify/result.ts';
import { findImpact, type Impact, type ImpactOptions, type NoImpact } from '../verify/virtual/impact.ts';
import type { SessionTarget } from './session-target.ts';
import { recordVirtual } from './verify-session.ts';

export interface RecordedImpact extends Impact {
  /** The id for `dsc replay`, if the run could be recorded. */
  run: string | undefined;
}

/**
 * Looks for a cluster that the bug in one of the learner's functions breaks, and records that run.
 * @param verdict the result in which the function failed. It's recorded, too, because the panel shows the latest run
 * @throws the signal's reason if it aborts
 */
export async function recordImpact(
  target: SessionTarget,
  options: Omit<ImpactOptions, keyof Code>,
  verdict?: VerifyResult,
): Promise<RecordedImpact | NoImpact> {
  const { workspace, lesson } = target;
  await using _announcement = await announceRun(workspace, lesson.number, 'search');
  const versions = await versionsOf(target);
  const recorded: RecordedEvent[] = verdict ? await newestOfSession(workspace, lesson.number) : [];
  const impact = await findImpact({ ...target, ...options, languages: courseLanguages(target.languages) });
  options.signal.throwIfAborted();
  if (typeof impact === 'string') return impact;
  const others = verdict?.results.filter(({ id }) => id !== impact.check.id) ?? [];
  const check = { ...impact.check, ...(verdict && { impactOf: options.name }) };
  const result = { ...(verdict ?? impact.result), results: [...others, check] };
  const ofOthers = recorded.filter((event) => others.some(({ id }) => id === event.check));
  const failures = new Map([[check.id, impact.failed]]);
  const run = await recordVirtual({ ...impact, result, failures }, target, ofOthers);
  if (run) await noteJudgedCode(workspace, run, versions);
  return { ...impact, run };
}
