import type { VerifyResult } from '../verify/result.ts';
import { readResults } from './saved-results.ts';
import type { SessionTarget } from './session-target.ts';

/** A project's first milestone, if this run has reached it, and the last one hadn't gotten any further. */
export async function reachedMilestone(
  { results, verdict }: VerifyResult,
  { workspace, lesson: { project, number } }: SessionTarget,
): Promise<VerifyResult['milestone']> {
  if (project?.sessions[0] !== number || verdict === 'pass') return undefined;
  const { stages, goal, command } = project.milestone;
  const next = results[stages];
  if (next?.stage?.program !== 'project' || next.stage.number !== stages + 1) return undefined;
  if (results.slice(0, stages).some(({ outcome }) => outcome.kind !== 'passed')) return undefined;
  if ((await readResults(workspace))?.sessions[number]?.[next.id] === 'pass') return undefined;
  // Stages run in virtual time, so the learner's nodes have older code, if they're running at all.
  return { stages, goal, start: `dsc start session-${number}`, command };
}
