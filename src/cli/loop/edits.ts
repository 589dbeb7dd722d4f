/** Finds out which function a learner is working on, so that it can be judged first. */

import { findDefinition } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';

/** A file with some of the session's functions. */
export interface SavedFile {
  text: string;
  language: Language;
  /** Epoch ms. */
  savedAt: number;
}

/** By `FunctionCheck.file`. */
export type SavedFiles = ReadonlyMap<string, SavedFile>;

/**
 * Puts the function that was just edited first, followed by those in the files that were saved most recently.
 * @param before the files as the previous run found them
 */
export function editedFirst(
  functions: readonly FunctionCheck[],
  before: SavedFiles,
  now: SavedFiles,
): FunctionCheck[] {
  const savedAt = (file: string) => now.get(file)?.savedAt ?? 0;
  const byFile = [...Map.groupBy(functions, ({ file }) => file)];
  byFile.sort(([one], [other]) => savedAt(other) - savedAt(one));
  return byFile.flatMap(([file, inFile]) => {
    const edited = findEdited(inFile, before.get(file), now.get(file));
    return edited ? [edited, ...inFile.filter((each) => each !== edited)] : inFile;
  });
}

/** The last function that begins before the first character that has changed. */
function findEdited(
  functions: readonly FunctionCheck[],
  before: SavedFile | undefined,
  now: SavedFile | undefined,
): FunctionCheck | undefined {
  if (functions.length < 2 || !before || !now || before.text === now.text) return undefined;
  let changed = 0;
  while (before.text[changed] === now.text[changed]) changed++;
  const starts = functions.map((check) => ({
    check,
    from: findDefinition(now.text, check.id, now.language)?.from ?? Infinity,
  }));
  const earlier = starts.filter(({ from }) => from <= changed);
  return earlier.sort((one, other) => one.from - other.from).at(-1)?.check;
}
