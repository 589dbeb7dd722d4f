/** A class's grades for one assignment. They're saved in `grades.json`, so that a later run can resume. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { incidentOf } from '../course/workspace/track.ts';
import { readJson } from '../machine/files/files.ts';
import { packagePath } from '../machine/package-root.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { Assignment } from './assignment.ts';
import { SEEDS } from './judging/judge.ts';
import type { Grade } from './points.ts';
import type { Rubric } from './rubric.ts';
import type { Sandboxes } from './sandboxes/sandboxes.ts';
import type { Learner } from './uploads/uploads.ts';

export const GRADES_FILE = 'grades.json';

export interface Row extends Learner, Grade {
  /** Where the upload was, relative to the reports. */
  place: string;
  /** A hash of the code that was graded. */
  fingerprint: string;
}

export interface Grades {
  /** dsc's version. */
  version: string;
  session: number;
  fromScratch: boolean;
  /** The id of the incident, if that was the assignment. */
  incident: string | undefined;
  seeds: readonly number[];
  /** How submissions were isolated in the last run that judged any code. */
  isolation?: Sandboxes['isolation'] | undefined;
  rubric: Rubric;
  submissions: Row[];
}

/** Whether grading the same code again is pointless. */
export function isFinal({ status }: Grade): boolean {
  return status === 'graded' || status === 'forged';
}

/**
 * Loads the rows that an earlier run left in this folder, or starts with none.
 * @throws UserError `other-grades` if it has points for another assignment, or from another version of dsc
 */
export async function openGrades(
  folder: string,
  { lesson, track }: Assignment,
  rubric: Rubric,
): Promise<Grades> {
  const { version } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));
  const session = lesson.number;
  const fromScratch = track.kind === 'from-scratch';
  const grades: Grades = {
    version,
    session,
    fromScratch,
    incident: incidentOf(track),
    seeds: SEEDS,
    rubric,
    submissions: [],
  };
  const isWhole = (found: Grades) =>
    found.rubric.length > 0 &&
    found.submissions.every((row) => row.name && row.outcomes && row.reasons && row.notes);
  const earlier = await readJson<Grades>(join(folder, GRADES_FILE), isWhole);
  if (!earlier?.submissions.some(isFinal)) return grades;

  const difference = differenceOf(earlier, grades);
  if (!difference) return { ...grades, isolation: earlier.isolation, submissions: earlier.submissions };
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
  if (earlier.version !== now.version) return `They're from dsc ${earlier.version}.`;
  const added = now.rubric.find(({ id }) => !earlier.rubric.some((item) => item.id === id));
  return added && `Their weights left out ${added.id}.`;
}
