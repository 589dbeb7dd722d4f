import { formatName } from '../../verify/functions/names.ts';
import type { Assignment } from '../assignment.ts';
import { type Grade, itemsWith, outOf, pointsOf, withoutPoints } from '../points.ts';
import type { Rubric } from '../rubric.ts';
import { type Copy, placesOf, WHAT_TO_HAND_IN } from '../uploads/copy.ts';
import type { Submission } from '../uploads/submission.ts';
import { gradeFromScratch } from './from-scratch.ts';
import { gradeGuided } from './guided.ts';
import { GradeInconclusive, Judge, type PhaseRunner } from './judge.ts';
import { gradeOnCall } from './on-call.ts';

export interface Grader {
  assignment: Assignment;
  rubric: Rubric;
  run: PhaseRunner;
  /** Whether the machine is overloaded right now. */
  isBusy(): boolean;
}

/** Grades a submission. If it has several edited copies, the best one counts. */
export async function gradeSubmission({ copies, notes }: Submission, grader: Grader): Promise<Grade> {
  const { rubric } = grader;
  const graded: { copy: Copy; grade: Grade }[] = [];
  for (const copy of copies) graded.push({ copy, grade: await gradeCopy(copy, grader) });
  graded.sort((one, other) => rank(other.grade, rubric) - rank(one.grade, rubric));
  const { copy, grade } = graded[0]!;
  const { language } = copy.program;

  // That's usually the wrong folder, so a person should look at it.
  if (!copy.isEdited && grade.status === 'graded') {
    const passed = itemsWith('passed', grade, rubric).map(({ id }) => formatName(id, language));
    const asItIs = `As it is, it passes ${passed.join(', ') || 'nothing'}.`;
    return withoutPoints('inconclusive', ...notes, ...copy.notes, ...copy.doubts, asItIs, WHAT_TO_HAND_IN);
  }
  if (copy.doubts.length > 0 && itemsWith('failed', grade, rubric).length > 0) {
    const rest = `The rest earns ${pointsOf(grade, rubric)} of ${outOf(grade, rubric)} points.`;
    return { ...withoutPoints('inconclusive', ...copy.doubts, rest), reasons: grade.reasons, language };
  }
  const all = [...grade.notes, ...notes, ...copy.notes];
  const others = copies.filter((each) => each !== copy);
  if (others.length > 0) all.push(`This is about ${placesOf([copy])}. dsc also graded ${placesOf(others)}.`);
  return { ...grade, notes: all, language };
}

/**
 * The highest rank counts: forged, then full points, then inconclusive or busy (which might still earn full points), then
 * partial points.
 */
function rank(grade: Grade, rubric: Rubric): number {
  if (grade.status === 'forged') return 3;
  const points = pointsOf(grade, rubric);
  if (points === null) return 1;
  return points === outOf(grade, rubric) ? 2 : points / outOf(grade, rubric);
}

async function gradeCopy(copy: Copy, { assignment, rubric, run, isBusy }: Grader): Promise<Grade> {
  const judge = new Judge(run, isBusy);
  try {
    if (assignment.track.kind === 'guided') return await gradeGuided(copy, assignment, judge);
    if (assignment.track.kind === 'on-call')
      return await gradeOnCall(copy.program, assignment.track.incident, judge);
    const stages = assignment.checks.filter((check) => rubric.some(({ id }) => id === check.id));
    return await gradeFromScratch(copy.program, stages, judge);
  } catch (error) {
    if (!(error instanceof GradeInconclusive)) throw error;
    if (!judge.wasBusy) return withoutPoints('inconclusive', error.message);
    return withoutPoints('busy', 'The machine was busy, so this has to be graded again.', error.message);
  }
}
