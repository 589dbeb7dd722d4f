import { SCENARIO_FILE } from '../../course/incidents/files.ts';
import { loadIncident } from '../../course/incidents/incidents.ts';
import { checksOfFix, OUR_SCENARIO, planFor, REPRODUCED } from '../../on-call/incident-checks.ts';
import { canBeLive } from '../../verify/decide.ts';
import type { Grade } from '../points.ts';
import { FIXED } from '../rubric.ts';
import type { Program } from '../sandboxes/protocol.ts';
import { GradeInconclusive, hasFailed, incomplete, type Judge, passesAll, requireVerdicts } from './judge.ts';

/**
 * Grades an incident: whether the learner's scenario reproduces it, and whether their fix passes.
 * @throws GradeInconclusive
 */
export async function gradeOnCall(program: Program, incidentId: string, judge: Judge): Promise<Grade> {
  const incident = await loadIncident(incidentId);
  const withFiles = (keeps: (path: string) => boolean) => ({
    ...program,
    files: program.files.filter(([path]) => keeps(path)),
  });
  // This sandbox gets none of the learner's code, so its report needs no confirmation.
  const scenario = await judge.inVirtualTime(
    withFiles((path) => path === SCENARIO_FILE),
    [REPRODUCED.id],
  );
  requireVerdicts(scenario);

  const fix = withFiles((path) => path !== SCENARIO_FILE || passesAll(scenario));
  const checks = await checksOfFix(incident, await planFor(incident, ''), 'all');
  let report = await judge.inVirtualTime(
    fix,
    checks.map(({ id }) => id),
  );
  if (report.missingImport) return incomplete(report.missingImport, program);
  if (passesAll(report)) {
    // The other scenarios can depend on virtual time.
    const live = checks.filter((check) => (check.scenario ? check.id === OUR_SCENARIO : canBeLive(check)));
    report = await judge.live(
      fix,
      live.map(({ id }) => id),
    );
    requireVerdicts(report);
    if (hasFailed(report) && judge.wasBusy) throw new GradeInconclusive('The fix fails only on live nodes.');
  } else if (!hasFailed(report)) {
    throw new GradeInconclusive("Virtual time can't judge the fix.");
  }

  const grade: Grade = { status: 'graded', outcomes: {}, reasons: {}, notes: [] };
  for (const [id, each] of [
    [REPRODUCED.id, scenario],
    [FIXED, report],
  ] as const) {
    grade.outcomes[id] = hasFailed(each) ? 'failed' : 'passed';
    if (hasFailed(each)) grade.reasons[id] = each.feedback;
  }
  return grade;
}
