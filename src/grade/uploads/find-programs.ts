/** Finds a program that was built from scratch in an upload. */
import { posix } from 'node:path';
import { projectTree } from '../../course/derive/derive-tree.ts';
import type { AnyLanguage } from '../../course/lessons/languages.ts';
import { LANGUAGES } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { COMMANDS_FILE, CommandsSchema, LANGUAGE_BY_FILE } from '../../course/workspace/program-commands.ts';
import { emptyProgram } from '../../course/workspace/program-templates.ts';
import { FIRST_FILES } from '../../course/workspace/programs.ts';
import { isChanged } from '../../course/workspace/provided-versions.ts';
import { parseJson } from '../../machine/json.ts';
import type { Assignment } from '../assignment.ts';
import {
  type Copy,
  describeSkipped,
  filesBelow,
  folderOf,
  isUnedited,
  MAX_COPIES,
  tooManyCopies,
  toProgram,
  withRealNames,
} from './copy.ts';
import { foldersAbove } from './entries.ts';
import type { NoteVersions } from './several-people.ts';
import type { Files, Unpacked } from './unpack.ts';

const DOCKERFILE_UNUSED = "Grading doesn't use the changed Dockerfile.";

/** Finds an upload's programs. If any of them is named after the session's system, only those count. */
export async function findPrograms(
  { files, skipped }: Unpacked,
  { lesson }: Assignment,
  noteVersions: NoteVersions,
): Promise<Copy[]> {
  // These folders have another system, or the guided track's code.
  const taken: string[] = [...(await loadLessons()).map(({ system }) => system), ...LANGUAGES];
  const isNamed = (folder: string) => posix.basename(folder) === lesson.system;
  const isCandidate = (folder: string) =>
    !folder.split('/').includes('backups') && (isNamed(folder) || !taken.includes(posix.basename(folder)));
  const folders = programFolders([...files.keys()], lesson.system).filter(isCandidate);
  const named = folders.filter(isNamed);
  const unnamed = folders.filter((folder) => !isNamed(folder));
  noteVersions([...named, ...unnamed.filter((folder) => !foldersAbove(folder).some(isNamed))], lesson.system);
  const found = named.length > 0 ? named : unnamed;
  if (found.length > MAX_COPIES) throw tooManyCopies();
  const { project } = lesson;
  const projects = project
    ? await Promise.all(LANGUAGES.map((language) => projectTree(language, project)))
    : [];
  return found.map((folder) => {
    const own = withRealNames(filesBelow(folder, files));
    const isEdited = !isEmpty(own, lesson) && !projects.some((tree) => isUntouched(own, tree));
    // A large file without an extension is the compiled program.
    const isNeeded = (path: string) => path.startsWith(folder) && posix.extname(path) !== '';
    const doubts = describeSkipped(skipped.filter(({ path }) => !isEdited || isNeeded(path)));
    const hasOwnDockerfile = own.has('Dockerfile') && isChanged('Dockerfile', String(own.get('Dockerfile')));
    if (hasOwnDockerfile && !own.has(COMMANDS_FILE))
      doubts.push(
        `${DOCKERFILE_UNUSED} There's no ${COMMANDS_FILE}, so dsc tried the language's usual commands.`,
      );
    const notes = describeInvalidCommands(own);
    if (hasOwnDockerfile) notes.push(DOCKERFILE_UNUSED);
    return { folder, program: toProgram(undefined, own), isEdited, doubts, notes };
  });
}

/** @returns a note if the program can't be started because of a mistake in its `program.json` */
function describeInvalidCommands(files: Files): string[] {
  const content = files.get(COMMANDS_FILE);
  const problem = content && parseJson(String(content), CommandsSchema).problem;
  return problem ? [`Nothing ran, because ${COMMANDS_FILE} is invalid. ${problem}`] : [];
}

/** The folders with a `program.json` or a Dockerfile, and those with a file like `main.py` that aren't part of another. */
function programFolders(paths: readonly string[], system: string): string[] {
  const foldersWith = (...names: string[]) =>
    paths.filter((path) => names.includes(posix.basename(path))).map(folderOf);
  const described = new Set(foldersWith(COMMANDS_FILE, 'Dockerfile'));
  const bare = new Set(foldersWith(...LANGUAGE_BY_FILE.keys()));
  const isPart = (folder: string) => {
    const above = foldersAbove(folder).slice(0, -1);
    // A stray script high above a class's folders doesn't make them one program.
    const near = posix.basename(folder) === system ? above.slice(-1) : above;
    return above.some((each) => described.has(each)) || near.some((each) => bare.has(each));
  };
  return [...new Set([...described, ...[...bare].filter((folder) => !isPart(folder))])];
}

/** Whether these files have a project's code as dsc wrote it. */
function isUntouched(files: Files, tree: ReadonlyMap<string, string>): boolean {
  return [...tree].every(([path, text]) => isUnedited(files.get(path) ?? '', text));
}

/** Whether these files are the empty program of some language. */
function isEmpty(files: Files, { system }: Lesson): boolean {
  return Object.entries(FIRST_FILES).some(([language, first]) => {
    const empty = emptyProgram(system, language as AnyLanguage);
    const hasOwnFiles = [...files.keys()].some((path) => !Object.hasOwn(empty, path));
    return !hasOwnFiles && isUnedited(files.get(first) ?? '', empty[first]!);
  });
}
