/** Finds the lines that make a check fail, by putting ours in their place. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { StructuredPatchHunk } from 'diff';
import { deriveTree } from '../../course/derive/derive-tree.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import type { Code } from '../pool/prepare.ts';
import type { Failure } from '../verdict.ts';

/** How many versions of the code are tried. Each takes about as long as the check did, plus the nodes' start. */
const MAX_TRIES = 10;

/** Changes with at most twice this many lines between them count as one. */
const CONTEXT = 2;

/** One of the learner's files, with other content. */
export interface Swap {
  language: Language;
  /** Below the language's folder: `store/ring.ts`. */
  file: string;
  text: string;
}

/**
 * Tries our version of each file that differs, and then of each change in the file that made the difference.
 * @param passesWith repeats the failed run
 * @returns undefined if no single file is to blame
 */
export async function findCulprit(
  code: Code,
  passesWith: (swap: Swap) => Promise<boolean>,
): Promise<Pick<Failure, 'place' | 'blame'> | undefined> {
  const { applyPatch, structuredPatch } = await import('diff');
  let tries = 0;
  const helps = async (swap: Swap) => ++tries <= MAX_TRIES && (await passesWith(swap));
  for (const { yours, ...ours } of await differingFiles(code)) {
    if (!(await helps(ours))) continue;
    const path = join(code.code[ours.language], ours.file);
    const patch = structuredPatch('', '', yours, ours.text, '', '', { context: CONTEXT });
    // Imports come first, and are rarely the mistake.
    for (const hunk of patch.hunks.toReversed()) {
      const text = applyPatch(yours, { ...patch, hunks: [hunk] }) || yours;
      if (text !== ours.text && !(await helps({ ...ours, text }))) continue;
      return blameHunk(hunk, path);
    }
    return { place: path, blame: 'This run passes with our version of that file.' };
  }
  return undefined;
}

/** Points at the first line of code that the change replaces, or else at where it adds lines. */
function blameHunk({ oldStart, lines }: StructuredPatchHunk, path: string): Pick<Failure, 'place' | 'blame'> {
  const yours = lines.filter((line) => !line.startsWith('+'));
  const first = yours.findIndex((line) => /^-\s*(?!\/[/*]|[*#])\S/.test(line));
  if (first < 0) {
    const line = oldStart + lines.findIndex((each) => !each.startsWith(' '));
    return {
      place: `${path}:${line}`,
      blame: 'Something is missing there: with our lines added, this run passes.',
    };
  }
  const blame = `This run passes with our version of the code there: \`${yours[first]!.slice(1).trim()}\``;
  return { place: `${path}:${oldStart + first}`, blame };
}

/** Files that are provided come first. The others have functions that have just passed their own checks. */
async function differingFiles({ lesson, languages, code }: Code): Promise<(Swap & { yours: string })[]> {
  const found = [];
  for (const language of new Set(languages)) {
    for (const [file, text] of await deriveTree(language, { session: lesson.number, kind: 'snapshot' })) {
      const [folder, name] = file.split('/');
      if (name !== undefined && folder !== lesson.system && folder !== 'shared') continue;
      const read = await readFile(join(code[language], file), 'utf8').catch(() => '');
      // On Windows, editors and Git can change the line endings.
      const yours = read.replaceAll('\r\n', '\n');
      if (yours !== text) found.push({ language, file, text, yours });
    }
  }
  const hasExercise = ({ file, language }: Swap) =>
    Number(lesson.exercises.some((each) => exerciseFile(each.file, language) === file));
  return found.sort((one, other) => hasExercise(one) - hasExercise(other));
}
