/** Takes a session's code out of what a learner has handed in. Nothing in it is run. */

import { SCENARIO_FILE } from '../../course/incidents/files.ts';
import type { Assignment } from '../assignment.ts';
import { type Copy, describeSkipped, placesOf, truncatedList, WHAT_TO_HAND_IN } from './copy.ts';
import { findExercises } from './find-exercises.ts';
import { findIncidents } from './find-incidents.ts';
import { findPrograms } from './find-programs.ts';
import type { NoteVersions } from './several-people.ts';
import { unpack } from './unpack.ts';
import type { Upload } from './uploads.ts';

export interface Submission {
  /** The copies that the learner has edited or, if there are none, one unedited copy. Never empty. */
  copies: Copy[];
  notes: string[];
}

/** @throws Error with a reason for the instructor, if it can't be read, or has no code for this assignment */
export async function readSubmission(
  upload: Pick<Upload, 'list'>,
  assignment: Assignment,
  noteVersions: NoteVersions = () => {},
): Promise<Submission> {
  const { lesson, track } = assignment;
  const unpacked = await unpack(await upload.list(), noteVersions);
  const { find, wanted } = {
    guided: { find: findExercises, wanted: `exercises of session ${lesson.number}` },
    'from-scratch': { find: findPrograms, wanted: `program for ${lesson.system}` },
    'on-call': { find: findIncidents, wanted: `${SCENARIO_FILE} for this incident` },
  }[track.kind];
  const all = await find(unpacked, assignment, noteVersions);
  if (all.length === 0) {
    const names = [...unpacked.files.keys()];
    const where = names.length > 0 ? ` in ${truncatedList(names)}` : '';
    throw new Error(
      [`dsc found no ${wanted}${where}.`, ...describeSkipped(unpacked.skipped), WHAT_TO_HAND_IN].join(' '),
    );
  }

  const edited = all.filter(({ isEdited }) => isEdited);
  const copies = edited.length > 0 ? withoutDuplicates(edited) : all.slice(0, 1);
  return { copies, notes: notesOnUntouched(all) };
}

function withoutDuplicates(copies: readonly Copy[]): Copy[] {
  return [...new Map(copies.map((copy) => [JSON.stringify(copy.program), copy])).values()];
}

/** An untouched starter in the other language isn't worth a note, because many course folders have one. */
function notesOnUntouched(all: readonly Copy[]): string[] {
  const edited = all.filter(({ isEdited }) => isEdited);
  if (edited.length === 0) return ['The code is still as dsc wrote it.'];
  const languages = edited.map(({ program }) => program.language);
  const untouched = all.filter(({ isEdited, program }) => !isEdited && languages.includes(program.language));
  return untouched.length > 0
    ? [`dsc graded ${placesOf(edited)}, and not the untouched copy in ${placesOf(untouched)}.`]
    : [];
}
