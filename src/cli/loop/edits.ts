/** Finds out which function a learner is working on, so that it can be judged first. */

import { definitionLine } from '../../course/derive/our-versions.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';

/** A file with some of the session's functions. */
export interface SavedFile {
  lines: readonly string[];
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
    const lines = now.get(file)?.lines ?? [];
    const edited = findEdited(inFile, before.get(file)?.lines ?? lines, lines);
    return edited ? [edited, ...inFile.filter((each) => each !== edited)] : inFile;
  });
}

/** The last function that begins before the first line that has changed. */
function findEdited(
  functions: readonly FunctionCheck[],
  before: readonly string[],
  lines: readonly string[],
): FunctionCheck | undefined {
  const changed = lines.findIndex((line, index) => line !== before[index]) + 1;
  const lineOf = ({ id }: FunctionCheck) => definitionLine(lines, id);
  const earlier = functions.filter((each) => lineOf(each) > 0 && lineOf(each) <= changed);
  return earlier.sort((one, other) => lineOf(one) - lineOf(other)).at(-1);
}
