import type { Language } from '../../course/lessons/languages.ts';
import { isOnlyReformatted } from '../../course/workspace/formatting.ts';
import type { Program } from '../sandboxes/protocol.ts';
import type { Files, Unpacked } from './unpack.ts';

/** One copy of a session's code. An upload can have several: a draft and a final version, or one for each language. */
export interface Copy {
  /** Where it is in the upload, ending with `/`. Empty for the top. */
  folder: string;
  /** What's graded. On the guided track, it has our provided files. */
  program: Program;
  /** Set if the learner's provided files differ from ours: the program with theirs, and those files' paths. */
  asHandedIn?: { program: Program; changed: string[] };
  /** False if it's still as dsc wrote it. */
  isEdited: boolean;
  /** Sentences about work that dsc might have missed. If there are any, a grade with lost points is inconclusive. */
  doubts: string[];
  notes: string[];
}

export function toProgram(
  language: Language | undefined,
  files: ReadonlyMap<string, Buffer | string>,
): Program {
  return {
    language,
    files: [...files].map(([path, content]) => [path, Buffer.from(content).toString('base64')]),
  };
}

/** Canvas calls a second upload `helpers-1.ts`, and a browser calls a second download `helpers (1).ts`. */
const COPY_NUMBER = /(-\d+| \(\d+\))(?=\.(ts|js|py|json|txt)$)/;

/** Other files still import such a file by its real name. Unless that's taken, it gets the highest number's content. */
export function withRealNames(files: Files): Files {
  const lowestFirst = [...files].sort(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }));
  const renamed = lowestFirst.map(([path, content]) => [path.replace(COPY_NUMBER, ''), content] as const);
  return new Map([...files, ...renamed.filter(([path]) => !files.has(path))]);
}

/** For a learner in whose upload dsc has found no work. */
export const WHAT_TO_HAND_IN =
  'Hand in the edited files themselves, or a zip file of their folder, rather than a patch or a link.';

/** The files in a folder and its subfolders, by their paths from there. @param folder ends with `/`, or is empty */
export function filesBelow(folder: string, files: Files): Files {
  const inside = [...files].filter(([path]) => path.startsWith(folder));
  return new Map(inside.map(([path, content]) => [path.slice(folder.length), content]));
}

/** A file's folder, in the form that `filesBelow` takes. */
export function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** Whether a file is ours, except for its formatting. It isn't parsed, because hostile code can make a parser slow. */
export function isUnedited(content: Buffer | string, ours: string): boolean {
  return isOnlyReformatted(String(content), ours, undefined);
}

/** `a, b, c, and 4 more` */
export function truncatedList(names: readonly string[]): string {
  return names.slice(0, 3).join(', ') + (names.length > 3 ? `, and ${names.length - 3} more` : '');
}

/** The most copies that an upload may have. Each takes memory, and each edited one is graded. */
export const MAX_COPIES = 6;

export function tooManyCopies(): Error {
  return new Error(`It has more than ${MAX_COPIES} copies of the code. Ask for only the final one.`);
}

/** Where these copies are, for a note. */
export function placesOf(copies: readonly Copy[]): string {
  return truncatedList(copies.map(({ folder }) => folder.slice(0, -1) || 'the top folder'));
}

/** Reports and screenshots can be large, but no program needs them. */
const DOCUMENT = /\.(pdf|docx?|pptx?|png|jpe?g|gif|mp4|mov)$/i;

/** @returns one sentence, or none if nothing that matters was skipped */
export function describeSkipped(skipped: Unpacked['skipped']): string[] {
  const unread = skipped
    .filter(({ path }) => !DOCUMENT.test(path))
    .map(({ path, why }) => `${path} (${why})`);
  return unread.length > 0 ? [`dsc didn't read ${truncatedList(unread)}.`] : [];
}
