/**
 * Grades a guided session. The submission runs inside the simulator and could forge its results, so those are only
 * claims, which live nodes have to confirm.
 */
import { loadLessons } from '../../course/lessons/sessions.ts';
import { canBeLive } from '../../verify/decide.ts';
import { formatName } from '../../verify/functions/names.ts';
import type { Assignment } from '../assignment.ts';
import { type Grade, withoutPoints } from '../points.ts';
import { WHOLE_SYSTEM } from '../rubric.ts';
import type { PhaseReport, Program } from '../sandboxes/protocol.ts';
import { type Copy, truncatedList } from '../uploads/copy.ts';
import {
  GradeInconclusive,
  hasFailed,
  idsWith,
  incomplete,
  type Judge,
  passesAll,
  requireVerdicts,
} from './judge.ts';
import { withInjectedLoadError, withOnly } from './mixtures.ts';

/** What virtual time says about each item of the rubric. */
export type Claims = Pick<Grade, 'outcomes' | 'reasons'> & Pick<PhaseReport, 'missingImport'>;

/** @throws GradeInconclusive */
export async function gradeGuided(copy: Copy, assignment: Assignment, judge: Judge): Promise<Grade> {
  const { program, asHandedIn } = copy;
  const claims = await findClaims(program, assignment, judge);
  if (asHandedIn && !passesAll(claims)) {
    const withTheirFiles = await findClaims(asHandedIn.program, assignment, judge);
    if (passesAll(withTheirFiles) && (await canBeExtended(assignment))) {
      const grade = await confirmClaims(withTheirFiles, asHandedIn.program, assignment, judge);
      grade.notes.push(
        `dsc graded it with its own ${truncatedList(asHandedIn.changed)}, because an extension can change provided files.`,
      );
      return grade;
    }
    if (idsWith('passed', withTheirFiles).some((id) => claims.outcomes[id] !== 'passed')) {
      const note = `It loses points only because dsc restored our version of ${truncatedList(asHandedIn.changed)}.`;
      return withoutPoints(
        'inconclusive',
        note,
        "If that change is fine, move it to one of this session's files, and grade again.",
      );
    }
  }
  return confirmClaims(claims, program, assignment, judge);
}

/** Whether the course asks learners to change this system's provided files. */
async function canBeExtended({ lesson }: Assignment): Promise<boolean> {
  return (await loadLessons()).some(({ system, extension }) => system === lesson.system && extension);
}

async function confirmClaims(
  claims: Claims,
  program: Program,
  assignment: Assignment,
  judge: Judge,
): Promise<Grade> {
  if (claims.missingImport) return incomplete(claims.missingImport, program);
  // If these were left out of the total, a submission could choose what it's graded on.
  const unjudged = idsWith('not-judged', claims);
  if (unjudged.length > 0) {
    const note = `dsc can't judge ${listNames(unjudged, program)}, because a function was moved or can't be simulated.`;
    return { ...withoutPoints('inconclusive', note), reasons: claims.reasons };
  }
  requireVerdicts(claims);

  if (await passesWithoutLoading(claims, program, assignment, judge)) {
    const note =
      'Its functions "pass" even if dsc keeps their files from loading, so it has tampered with its judge.';
    return withoutPoints('forged', note, 'Read the code.');
  }
  const grade: Grade = { status: 'graded', outcomes: claims.outcomes, reasons: claims.reasons, notes: [] };
  return idsWith('passed', grade).length === 0 ? grade : confirmLive(grade, program, assignment, judge);
}

/** Items of the rubric for a note, with the names that the program's functions have. */
function listNames(ids: readonly string[], { language }: Program): string {
  return truncatedList(ids.map((id) => formatName(id, language)));
}

function claimedFunctions(claims: Claims): string[] {
  return idsWith('passed', claims).filter((id) => id !== WHOLE_SYSTEM);
}

/** Whether any claim still holds if the files that it's about can't be loaded. */
async function passesWithoutLoading(claims: Claims, program: Program, assignment: Assignment, judge: Judge) {
  const runPlanted = (names: string[], ids: string[]) =>
    judge.run('virtual', withInjectedLoadError(names, program, assignment), ids);
  const claimed = claimedFunctions(claims);
  if (idsWith('passed', await runPlanted(claimed, claimed)).length > 0) return true;
  if (claims.outcomes[WHOLE_SYSTEM] !== 'passed') return false;
  const names = assignment.tasks.map(({ name }) => name);
  const checks = assignment.checks.map(({ id }) => id);
  return passesAll(await runPlanted(names, checks));
}

/** Judges each function, and then all of them together in a cluster. @throws GradeInconclusive */
export async function findClaims(program: Program, assignment: Assignment, judge: Judge): Promise<Claims> {
  const names = assignment.tasks.map(({ name }) => name);
  const claims: Claims = { outcomes: {}, reasons: {} };
  const record = (id: string, report: PhaseReport) => {
    const worstFirst = ['failed', 'not-judged', 'inconclusive'] as const;
    claims.outcomes[id] = worstFirst.find((credit) => idsWith(credit, report).length > 0) ?? 'passed';
    if (passesAll(report)) return;
    claims.reasons[id] = report.feedback;
    claims.missingImport ??= report.missingImport;
  };
  for (const [name, report] of await judgeFunctions(names, program, assignment, judge)) record(name, report);

  const checks = assignment.checks.map(({ id }) => id);
  const cluster = await judge.inVirtualTime(program, checks);
  // A wrong function can keep a check from getting underway. That shouldn't leave the whole grade open.
  const isLost = hasFailed(claims) && !passesAll(cluster);
  record(WHOLE_SYSTEM, isLost ? { ...cluster, outcomes: { [WHOLE_SYSTEM]: 'failed' } } : cluster);
  return claims;
}

/** @returns by function name, the report that determines its outcome */
async function judgeFunctions(names: string[], program: Program, assignment: Assignment, judge: Judge) {
  const together = await judge.run('virtual', program, names);
  if (passesAll(together)) return new Map(names.map((name) => [name, together]));

  const reports = new Map<string, PhaseReport>();
  for (const name of names) {
    reports.set(name, await judge.inVirtualTime(await withOnly([name], program, assignment), [name]));
  }

  // Correct functions can depend on each other, for example through a field that ours don't have.
  const passAlone = names.filter((name) => passesAll(reports.get(name)!));
  const coupled = idsWith('passed', together).filter((name) => !passAlone.includes(name));
  const group = await judge.inVirtualTime(
    await withOnly([...passAlone, ...coupled], program, assignment),
    coupled,
  );
  if (group.hasCrashed) {
    throw new GradeInconclusive(
      `Our functions don't fit into its files, so dsc can't confirm ${listNames(coupled, program)}. Was a field or a helper renamed?`,
    );
  }
  if (passesAll(group)) for (const name of coupled) reports.set(name, group);
  return reports;
}

/**
 * Runs every check that can run on live nodes. They get all of the learner's functions if the whole system is claimed,
 * and otherwise the claimed ones, with our versions of the rest.
 * A function loses its points if a check fails when it's the learner's only one, and passes when it's replaced, too.
 */
async function confirmLive(
  grade: Grade,
  program: Program,
  assignment: Assignment,
  judge: Judge,
): Promise<Grade> {
  const checks = assignment.checks.filter(canBeLive).map(({ id }) => id);
  const claimed = claimedFunctions(grade);
  const claimsWhole = grade.outcomes[WHOLE_SYSTEM] === 'passed';
  const live = await judge.live(claimsWhole ? program : await withOnly(claimed, program, assignment), checks);
  requireVerdicts(live);
  if (!hasFailed(live)) return grade;

  const failed = idsWith('failed', live);
  if (judge.wasBusy) throw new GradeInconclusive(`Live nodes fail ${truncatedList(failed)}.`);
  const lost = new Map<string, string>();
  for (const name of claimed) {
    const alone = await withOnly([name], program, assignment);
    const report = await judge.live(alone, failed);
    requireVerdicts(report);
    if (!hasFailed(report)) continue;
    const control = await judge.live({ ...alone, ours: [...(alone.ours ?? []), name] }, failed);
    if (!passesAll(control)) {
      throw new GradeInconclusive(
        `Live nodes fail ${truncatedList(failed)}, even with our functions in the learner's files. Read the code around ${formatName(name, program.language)}.`,
      );
    }
    lost.set(name, report.feedback);
  }
  if (claimsWhole) lost.set(WHOLE_SYSTEM, live.feedback);

  const confirmed = structuredClone(grade);
  for (const [id, reason] of lost) {
    confirmed.outcomes[id] = 'failed';
    confirmed.reasons[id] = reason;
  }
  const cost =
    lost.size > 0
      ? `, which costs ${listNames([...lost.keys()], program)}`
      : ', but no single function is to blame';
  confirmed.notes.push(`Live nodes fail ${truncatedList(failed)}${cost}.`);
  return confirmed;
}
