/** Finds the lines that cause a failure, by putting ours in their place. */
import { join } from 'node:path';
import type { StructuredPatchHunk as Hunk } from 'diff';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import { findFunction, type Named } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { Blame } from '../outcome.ts';
import type { Setup } from '../pool/jobs.ts';
import type { Swap } from '../pool/platform.ts';

/** How many versions of the code are tried. Each can take as long as the failed run did. */
const MAX_TRIES = 10;

/** Changes with at most twice this many lines between them count as one. */
const CONTEXT = 2;

/** A changed line that's neither empty nor a comment. */
const CODE = /^[-+]\s*(?!\/[/*]|\*|#(?!\w))\S/;

type Judged = Pick<Setup, 'lesson' | 'languages' | 'code' | 'texts'>;
/** Repeats the failed run. */
type PassesWith = (swap: Swap) => Promise<boolean>;

/** Our version of a file, and the learner's. */
interface Differing extends Swap {
  yours: string;
  path: string;
}

/**
 * For a check: tries our version of each file that differs, and then of each change in the file that helped.
 * @returns undefined if no single file is to blame
 */
export async function blameFile(code: Judged, passesWith: PassesWith): Promise<Blame | undefined> {
  const helps = limited(passesWith);
  for (const file of await differingFiles(code)) {
    if (!(await helps(file))) continue;
    const blame = await blameHunk(
      file,
      () => true,
      async (swap) => swap.text === file.text || helps(swap),
    );
    return blame ?? { place: file.path, proof: 'With our version of that file, the same run passes.' };
  }
  return undefined;
}

/**
 * For a function: tries to undo each change to the provided code. Most learners have made none, so it's quick.
 * @param functions those that are judged on their own
 */
export async function blameProvidedCode(
  code: Judged,
  functions: readonly Named[],
  passesWith: PassesWith,
): Promise<Blame | undefined> {
  const helps = limited(passesWith);
  for (const file of await differingFiles(code)) {
    const judged = functions.flatMap(
      (each) => findFunction(new Map([[file.file, file.yours]]), each, file.language) ?? [],
    );
    const isProvided = (hunk: Hunk) => {
      const at = firstChange(hunk);
      const changed = hunk.lines.filter((line) => CODE.test(line) && !/^.(import|from) /.test(line));
      // Imports and new helpers belong to the function that uses them.
      const isNew =
        changed.length === 0 || (/^-\S/.test(changed[0]!) && changed.every((line) => line[0] === '-'));
      return !isNew && !judged.some(({ line, lastLine }) => at >= line && at <= lastLine + 1);
    };
    const blame = await blameHunk(file, isProvided, helps);
    if (blame) return blame;
  }
  return undefined;
}

async function blameHunk(
  file: Differing,
  isSuspect: (hunk: Hunk) => boolean,
  helps: PassesWith,
): Promise<Blame | undefined> {
  const { applyPatch, structuredPatch } = await import('diff');
  const patch = structuredPatch('', '', file.yours, file.text, '', '', { context: CONTEXT });
  // Imports come first, and are rarely the mistake.
  for (const hunk of patch.hunks.filter(isSuspect).toReversed()) {
    if (!(await helps({ ...file, text: applyPatch(file.yours, { ...patch, hunks: [hunk] }) || file.yours })))
      continue;
    const yours = hunk.lines.filter((line) => line[0] !== '+');
    const first = yours.findIndex((line) => CODE.test(line));
    if (first < 0) {
      const proof = 'Something is missing there. With our lines added, the same run passes.';
      return { place: `${file.path}:${firstChange(hunk)}`, proof };
    }
    const proof = `Yours has \`${yours[first]!.slice(1).trim()}\`. With our code there instead, the same run passes.`;
    return { place: `${file.path}:${hunk.oldStart + first}`, proof };
  }
  return undefined;
}

/** The line of the learner's file at which a change begins. */
function firstChange({ oldStart, lines }: Hunk): number {
  return oldStart + lines.findIndex((line) => line[0] !== ' ');
}

function limited(passesWith: PassesWith): PassesWith {
  let tries = 0;
  return async (swap) => ++tries <= MAX_TRIES && passesWith(swap);
}

/** Files that are provided come first. The others have functions that have their own checks. */
async function differingFiles({ lesson, languages, code, texts }: Judged): Promise<Differing[]> {
  const found: Differing[] = [];
  for (const language of new Set(languages)) {
    for (const [file, text] of await solutionOf(language, lesson.number)) {
      const [folder, name] = file.split('/');
      if (name !== undefined && folder !== lesson.system && folder !== 'shared') continue;
      const path = join(code[language], file);
      // On Windows, editors and Git can change the line endings.
      const yours = (texts[language].get(file) ?? text).replaceAll('\r\n', '\n');
      if (yours !== text) found.push({ language, file, text, yours, path });
    }
  }
  const hasExercise = ({ file, language }: Swap) =>
    Number(lesson.exercises.some((each) => exerciseFile(each.file, language) === file));
  return found.sort((one, other) => hasExercise(one) - hasExercise(other));
}
