/** The list of learners and their work, which is settled before anyone is judged. */
import { hash } from 'node:crypto';
import { basename, relative } from 'node:path';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { Assignment } from './assignment.ts';
import type { Row } from './grades.ts';
import { isArchive } from './uploads/archives.ts';
import { truncatedList } from './uploads/copy.ts';
import { type NoteVersions, ownersAmong } from './uploads/several-people.ts';
import { readSubmission, type Submission } from './uploads/submission.ts';
import { type Learner, labelOf, type Upload } from './uploads/uploads.ts';

/** What the instructor is shown about a learner. */
export interface RosterLine extends Learner {
  /** The files or folders, under the names that the learner gave them. */
  handedIn: string[];
  /** Only Blackboard's download can have more than one. */
  attempts: number;
  /** The folders in the upload whose code is graded. `.` is its top. */
  code: string[];
}

export interface Enrolled extends RosterLine, Pick<Row, 'place' | 'fingerprint'> {
  /** An error says why it can't be graded. */
  submission: Submission | Error;
  /** If the upload seems to hold several people's work, one path for each person. Otherwise, empty. */
  people: string[];
}

/** What the roster depends on, besides the uploads. */
export interface Course {
  assignment: Assignment;
  /** The absolute path of the folder for the reports. */
  output: string;
  /** Lines to add to the grader's Dockerfile. */
  additions: string;
}

/** Reads an upload. Nothing in it is run. @param earlier the rows of earlier runs */
export async function enroll(upload: Upload, earlier: readonly Row[], course: Course): Promise<Enrolled> {
  const place = relative(course.output, upload.place);
  let people = upload.isDoubtful ? separateUploads(upload, earlier) : [];
  const noteVersions: NoteVersions = (paths, usual) => {
    const found = peopleIn(upload, paths, usual);
    if (found.length > people.length) people = found;
  };
  const submission = await readSubmission(upload, course.assignment, noteVersions).catch(
    (error: Error) => error,
  );
  const copies = submission instanceof Error ? [] : submission.copies;
  return {
    ...learnerOf(upload, place, earlier),
    handedIn: upload.handedIn,
    attempts: upload.attempts,
    code: [...new Set(copies.map(({ folder }) => folder.slice(0, -1) || '.'))],
    place,
    fingerprint: hash('sha256', JSON.stringify([submission, course.additions])),
    submission,
    people,
  };
}

/**
 * One path for each person whose work the upload seems to hold. An LMS records who handed in each file, so its uploads
 * are suspect only if a single file holds the work of three or more people.
 */
function peopleIn(
  { lmsId, isDoubtful, handedIn }: Upload,
  paths: readonly string[],
  usual: string,
): string[] {
  const isFromLms = lmsId !== '' && !isDoubtful;
  const fileOf = (path: string) => handedIn.find((name) => `${path}/`.startsWith(`${name}/`));
  const groups = isFromLms ? [...Map.groupBy(paths, fileOf).values()] : [paths];
  const least = isFromLms ? 3 : 2;
  return groups.map((group) => ownersAmong(group, usual)).find(({ length }) => length >= least) ?? [];
}

/**
 * The files that could each be one person's upload, if there are several: archives, files with the same name, or one that
 * would replace another file's grade.
 */
function separateUploads(upload: Upload, earlier: readonly Row[]): string[] {
  const { handedIn, place } = upload;
  const before = earlier.find((row) => labelOf(row) === labelOf(upload));
  if (before && basename(before.place) !== basename(place))
    return [basename(place), `the grade for ${basename(before.place)}`];
  const found = handedIn.filter(
    (name) => isArchive(name) || handedIn.indexOf(name) !== handedIn.lastIndexOf(name),
  );
  return found.length > 1 ? found : [];
}

/** Without an LMS's id, a name isn't enough to find an earlier row: many learners have a folder called `dsc-course`. */
function learnerOf({ name, lmsId }: Learner, place: string, earlier: readonly Row[]): Learner {
  if (lmsId) return { name, lmsId };
  const own = earlier.find((row) => row.place === place);
  const isTaken = earlier.some((row) => labelOf(row) === name);
  return { name: own?.name ?? (isTaken ? `${name} (${place})` : name), lmsId };
}

/**
 * @param confirmed the names or ids that the instructor has given to --one-person
 * @throws UserError `several-people` if any other upload seems to hold several people's work
 */
export function requireOnePersonEach(roster: readonly Enrolled[], confirmed: readonly string[]): void {
  const keyOf = ({ name, lmsId }: Learner) => lmsId || name;
  const suspects = roster.filter(
    (each) => each.people.length > 0 && !confirmed.includes(each.name) && !confirmed.includes(keyOf(each)),
  );
  if (suspects.length === 0) return;
  // Learners can choose these names, and the instructor will paste them into a shell.
  const flags = suspects.map(
    (each) => `--one-person ${PLAIN_NAME.test(keyOf(each)) ? `"${keyOf(each)}"` : '<its name>'}`,
  );
  const names = truncatedList(suspects.map(({ name }) => name));
  throw new UserError(`There seems to be work by several people in ${names}, so dsc hasn't graded anyone.`, {
    code: 'several-people',
    why: suspects.map(({ name, people }) => `${name} has ${truncatedList(people)}.`).join(' '),
    fix: `If it's a class, give each learner a folder with their name, and name them all: "submissions/*". If it's one learner's work, add ${flags.join(' ')}, and the best copy counts.`,
    exitCode: ExitCode.usage,
  });
}

/** Every shell leaves this as it is between double quotes. */
const PLAIN_NAME = /^[\p{L}\p{M}\p{N} ._@()/+-]+$/u;
