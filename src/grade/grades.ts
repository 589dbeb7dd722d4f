/** A class's grades for one assignment. They're saved in `grades.json`, so that a later run can resume. */

import { join } from 'node:path';
import * as v from 'valibot';
import { incidentOf } from '../course/workspace/track.ts';
import { readText } from '../machine/files/files.ts';
import { readRecord, refuseNewer } from '../machine/files/json-file.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { dscVersion } from '../machine/version.ts';
import type { Assignment } from './assignment.ts';
import { SEEDS } from './judging/judge.ts';
import { type Grade, GradeSchema } from './points.ts';
import { ItemSchema, type Rubric } from './rubric.ts';

export const GRADES_FILE = 'grades.json';

export type Row = v.InferOutput<typeof RowSchema>;

const RowSchema = v.object({
  name: v.string(),
  lmsId: v.string(),
  /** Where the upload was, relative to the reports. */
  place: v.string(),
  /** A hash of the code that was graded. */
  fingerprint: v.string(),
  ...GradeSchema.entries,
});

export type Grades = v.InferOutput<typeof GradesSchema>;

const GradesSchema = v.object({
  /** dsc's version. */
  version: v.string(),
  session: v.number(),
  fromScratch: v.boolean(),
  /** The id of the incident, if that was the assignment. */
  incident: v.optional(v.string()),
  seeds: v.pipe(v.array(v.number()), v.readonly()),
  /** How submissions were isolated in the last run that judged any code. */
  isolation: v.optional(v.picklist(['container', 'user', 'none'])),
  rubric: v.pipe(v.array(ItemSchema), v.readonly()),
  submissions: v.array(RowSchema),
});

/** Whether grading the same code again is pointless. */
export function isFinal({ status }: Grade): boolean {
  return status === 'graded' || status === 'forged';
}

/**
 * Loads the rows that an earlier run left in this folder, or starts with none.
 * @throws UserError `other-grades` if it has points for another assignment, or from an older dsc;
 *   `file-newer`; `grades-damaged`
 */
export async function openGrades(
  folder: string,
  { lesson, track }: Assignment,
  rubric: Rubric,
): Promise<Grades> {
  const session = lesson.number;
  const fromScratch = track.kind === 'from-scratch';
  const grades: Grades = {
    version: dscVersion(),
    session,
    fromScratch,
    incident: incidentOf(track),
    seeds: SEEDS,
    isolation: undefined,
    rubric,
    submissions: [],
  };
  const file = join(folder, GRADES_FILE);
  refuseNewer(file, (await readText(file)) ?? '');
  const earlier = await readRecord(file, GradesSchema, {
    code: 'grades-damaged',
    fix: "dsc hasn't changed anything. Correct the file, or choose another folder with --output.",
  });
  if (!earlier) return grades;

  const difference = differenceOf(earlier, grades);
  if (!difference) return { ...grades, isolation: earlier.isolation, submissions: earlier.submissions };
  if (!earlier.submissions.some(isFinal)) return grades;
  throw new UserError(`${folder} has grades that this run can't add to.`, {
    code: 'other-grades',
    why: difference,
    fix: 'Choose another folder with --output, or delete that one.',
    exitCode: ExitCode.usage,
  });
}

/** @returns why the rows of two runs can't be compared, if they can't */
function differenceOf(earlier: Grades, now: Grades): string | undefined {
  if (earlier.session !== now.session) return `They're for session ${earlier.session}.`;
  if (earlier.fromScratch !== now.fromScratch || earlier.incident !== now.incident)
    return "They're for another track.";
  if (earlier.version !== now.version)
    return `They're from dsc ${earlier.version}, whose verdicts can differ.`;
  const added = now.rubric.find(({ id }) => !earlier.rubric.some((item) => item.id === id));
  return added && `Their weights left out ${added.id}.`;
}
