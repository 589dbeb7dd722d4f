/**
 * Grades a program built from scratch. Each stage runs in virtual time, and then on live nodes, unless it has already
 * failed or needs virtual time.
 */
import type { Check } from '../../verify/check.ts';
import { canBeLive } from '../../verify/decide.ts';
import type { Grade } from '../points.ts';
import type { PhaseReport, Program } from '../sandboxes/protocol.ts';
import { truncatedList } from '../uploads/copy.ts';
import { GradeInconclusive, hasFailed, idsWith, incomplete, type Judge, requireVerdicts } from './judge.ts';

const UNFINISHED =
  "Two tries didn't show that your program passes this stage. Finish the stages that fail first.";

/** @throws GradeInconclusive */
export async function gradeFromScratch(
  program: Program,
  stages: readonly Check[],
  judge: Judge,
): Promise<Grade> {
  const ids = stages.map(({ id }) => id);
  const virtual = await judge.inVirtualTime(program, ids);
  const outcomes = { ...virtual.outcomes };
  const notes: string[] = [];
  if (await isSimulationWrong(virtual, program, judge)) {
    for (const id of ids) if (outcomes[id] !== 'passed') outcomes[id] = 'not-judged';
    notes.push(
      `It was judged live, because ${virtual.unconfirmed} fails only in virtual time. That's either a gap in the simulation or a race.`,
    );
  }

  const forLive = stages
    .filter((stage) => canBeLive(stage) && outcomes[stage.id] !== 'failed')
    .map(({ id }) => id);
  const live = await judge.live(program, forLive);
  const failing = hasFailed({ outcomes }) ? [virtual, live] : [live];
  const reasons: Grade['reasons'] = {};
  for (const report of failing.filter(hasFailed)) {
    const { missingImport } = report;
    if (missingImport && idsWith('passed', live).length === 0) return incomplete(missingImport, program);
    // The program runs, so that's probably a part that isn't written yet, such as a worker.
    if (missingImport) notes.push(`Some stages import what dsc didn't find (${missingImport}).`);
    reasons[idsWith('failed', report)[0]!] = report.feedback;
  }

  const claimed = forLive.filter((id) => outcomes[id] === 'passed');
  const contradicted = claimed.filter((id) => live.outcomes[id] === 'failed');
  // A forged report would look like this, but so would a program that can't start in the grader's sandbox.
  if (contradicted.length > claimed.length / 2) {
    throw new GradeInconclusive(
      `Live nodes fail ${contradicted.length} of the ${claimed.length} stages that pass in virtual time. Read the code.`,
    );
  }
  if (contradicted.length > 0) {
    const note = `Only live nodes fail ${truncatedList(contradicted)}.`;
    if (judge.wasBusy) throw new GradeInconclusive(note);
    notes.push(note);
  }
  for (const [id, credit] of Object.entries(live.outcomes))
    if (credit !== 'not-judged') outcomes[id] = credit;
  const unearned = judge.wasBusy || live.hadMachineProblem ? [] : unfinishedStages(ids, outcomes, claimed);
  for (const id of unearned) {
    outcomes[id] = 'failed';
    reasons[id] ??= UNFINISHED;
  }
  if (unearned.length > 0)
    notes.push(
      `The program isn't finished, and two tries didn't show that it passes ${truncatedList(unearned)}.`,
    );
  requireVerdicts({ outcomes });
  return { status: 'graded', outcomes, reasons, notes: [...new Set(notes)] };
}

/**
 * The inconclusive stages that count as failed: if any stage fails, those after it, and those not in `claimed`.
 * In a half-built program, they never get underway or pass only by luck, which mustn't hold up the whole grade.
 * @param claimed the stages that pass in virtual time
 */
function unfinishedStages(
  ids: readonly string[],
  outcomes: Grade['outcomes'],
  claimed: readonly string[],
): string[] {
  const firstFailure = ids.findIndex((id) => outcomes[id] === 'failed');
  if (firstFailure < 0) return [];
  return ids.filter(
    (id, index) => outcomes[id] === 'inconclusive' && (index > firstFailure || !claimed.includes(id)),
  );
}

/** As in `dsc verify`, if a stage without faults fails in virtual time but passes live, none of the simulation's failures count. */
async function isSimulationWrong(
  { unconfirmed }: PhaseReport,
  program: Program,
  judge: Judge,
): Promise<boolean> {
  if (unconfirmed === undefined) return false;
  const live = await judge.live(program, [unconfirmed]);
  requireVerdicts(live);
  return live.outcomes[unconfirmed] === 'passed';
}
