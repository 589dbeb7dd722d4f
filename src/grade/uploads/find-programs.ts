/** Finds a program that was built from scratch in an upload. */
import { posix } from 'node:path';
import type { AnyLanguage } from '../../course/lessons/languages.ts';
import { LANGUAGES } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { FIRST_FILES } from '../../course/workspace/empty-programs.ts';
import { emptyProgram } from '../../course/workspace/program-templates.ts';
import type { Assignment } from '../assignment.ts';
import {
  type Copy,
  describeSkipped,
  filesBelow,
  folderOf,
  hasSameWords,
  MAX_COPIES,
  tooManyCopies,
  toProgram,
} from './copy.ts';
import type { NoteVersions } from './several-people.ts';
import type { Files, Unpacked } from './unpack.ts';

/** A program is a folder with a Dockerfile. If any of them is named after the session's system, only those count. */
export async function findPrograms(
  { files, skipped }: Unpacked,
  { lesson }: Assignment,
  noteVersions: NoteVersions,
): Promise<Copy[]> {
  const folders = [...files.keys()]
    .filter((path) => posix.basename(path) === 'Dockerfile' && !path.split('/').includes('backups'))
    .map(folderOf);
  const named = folders.filter((folder) => posix.basename(folder) === lesson.system);
  // These folders have another system, or the guided track's code.
  const taken: string[] = [...(await loadLessons()).map(({ system }) => system), ...LANGUAGES];
  const unnamed = folders.filter((folder) => !taken.includes(posix.basename(folder)));
  noteVersions(
    [...named, ...unnamed.filter((folder) => !named.some((each) => folder.startsWith(each)))],
    lesson.system,
  );
  const found = named.length > 0 ? named : unnamed;
  if (found.length > MAX_COPIES) throw tooManyCopies();
  return found.map((folder) => {
    const own = filesBelow(folder, files);
    const isEdited = !isEmpty(own, lesson);
    // A large file without an extension is the compiled program.
    const isNeeded = (path: string) => path.startsWith(folder) && posix.extname(path) !== '';
    const doubts = describeSkipped(skipped.filter(({ path }) => !isEdited || isNeeded(path)));
    return { folder, program: toProgram(undefined, own), isEdited, doubts, notes: [] };
  });
}

/** Whether these files are the empty program of some language. */
function isEmpty(files: Files, { system }: Lesson): boolean {
  return Object.entries(FIRST_FILES).some(([language, first]) => {
    const empty = emptyProgram(system, language as AnyLanguage);
    const hasOwnFiles = [...files.keys()].some((path) => !Object.hasOwn(empty, path));
    return !hasOwnFiles && hasSameWords(files.get(first) ?? '', empty[first]!);
  });
}
