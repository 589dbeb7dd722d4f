/**
 * Locates a bug by replacing the learner's statements with our solution's and repeating the failed run. Formatting,
 * comments, and print statements are ignored.
 */
import { join } from 'node:path';
import { diffArrays } from 'diff';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import type { Named } from '../../course/derive/our-versions.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { Statement } from '../../course/source/statement.ts';
import { readStatements, writeStatements } from '../../course/source/statements.ts';
import { isPartOf } from '../functions/explaining/two-versions.ts';
import type { Blame } from '../outcome.ts';
import type { Swap } from '../pool/code.ts';
import type { Setup } from '../pool/jobs.ts';

/** A statement with more characters than this is easier to read in the editor than in a report. */
const LONGEST_QUOTE = 140;

/** How many versions of the code are tried. Each can take as long as the failed run did. */
const MAX_TRIES = 14;

/** Changes with at most this many statements between them are first tried together, because a statement might have moved. */
const NEARBY = 4;

type Judged = Pick<Setup, 'lesson' | 'languages' | 'code' | 'texts'>;

/** Repeats the failed run with one file replaced, and returns whether it passes. */
type PassesWith = (swap: Swap) => Promise<boolean>;

/** Our version of a file, and how the learner's differs from it. */
interface Differing extends Swap {
  path: string;
  /** The learner's statements, without the prints that they added. */
  yours: Statement[];
  changes: Hunk[];
  hasOwnPrints: boolean;
}

/** A diff hunk: consecutive statements of the learner's, and ours in the same place. Either can be empty. */
interface Hunk {
  /** Where it begins in `Differing.yours`. */
  index: number;
  yours: Statement[];
  ours: Statement[];
}

/**
 * For a check: tries our version of each file that differs, and then of each change in the file that helped.
 * @returns undefined if no single file is to blame
 */
export async function blameFile(code: Judged, passesWith: PassesWith): Promise<Blame | undefined> {
  const helps = limited(passesWith);
  for (const file of await differingFiles(code)) {
    if (!(await helps(file))) continue;
    const blame = await blameChange(file, file.changes, helps);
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
    const blame = await blameChange(file, changesToProvidedCode(file, functions), helps);
    if (blame) return blame;
  }
  return undefined;
}

/** @param functions those that are judged on their own */
export async function hasChangedProvidedCode(code: Judged, functions: readonly Named[]): Promise<boolean> {
  return (await differingFiles(code)).some((file) => changesToProvidedCode(file, functions).length > 0);
}

function changesToProvidedCode({ file, language, changes }: Differing, functions: readonly Named[]): Hunk[] {
  const judged = functions.filter((each) => exerciseFile(each.file, language) === file);
  const isJudged = (statement: Statement) => judged.some((each) => isPartOf(statement, each, language));
  return changes.filter(({ yours, ours }) => {
    const both = [...yours, ...ours];
    // Imports and new helpers belong to the function that uses them.
    const isNewHelper = ours.length === 0 && yours[0]?.depth === 0;
    return !isNewHelper && !both.every(({ kind }) => kind === 'import') && !both.some(isJudged);
  });
}

/** Finds neighboring changes that fix the run together, and then the smallest part of them that's enough. */
async function blameChange(
  file: Differing,
  suspects: readonly Hunk[],
  helps: PassesWith,
): Promise<Blame | undefined> {
  const fixes = (changes: readonly Hunk[]) => helps({ ...file, text: withChanges(file, changes) });
  // Every try leaves out the learner's prints, and one of those might be what crashes.
  if (suspects.length === 0 || (file.hasOwnPrints && (await fixes([])))) return undefined;
  // Imports come first, and are rarely the mistake.
  for (const group of groupNearby(suspects).toReversed()) {
    if (!(await fixes(group))) continue;
    const parts = group.flatMap(splitChange);
    for (const part of parts.length > 1 ? parts : []) {
      if (await fixes([part])) return describe(file, [part]);
    }
    return describe(file, group);
  }
  return undefined;
}

/** Quotes a statement only if replacing that one was enough. */
function describe({ path, yours }: Differing, changes: readonly Hunk[]): Blame {
  const [first, ...others] = changes.flatMap((change) => change.yours);
  if (!first) {
    const next = yours[changes[0]?.index ?? 0] ?? yours.at(-1);
    return {
      place: `${path}:${next?.line ?? 1}`,
      proof: 'Something is missing before that line. With our lines added, the same run passes.',
    };
  }
  const place = `${path}:${first.line}`;
  if (changes.length > 1 || others.length > 0) {
    return { place, proof: 'Several lines there differ from ours. With ours instead, the same run passes.' };
  }
  const quote = first.text.replace(/\s+/g, ' ');
  if (quote.length > LONGEST_QUOTE)
    return { place, proof: 'With our version of the statement that begins there, the same run passes.' };
  return {
    place,
    proof: `Yours has \`${quote}\`. With our code there instead, the same run passes.`,
  };
}

function withChanges({ yours, language }: Differing, changes: readonly Hunk[]): string {
  const statements = [...yours];
  for (const change of changes.toReversed())
    statements.splice(change.index, change.yours.length, ...change.ours);
  return writeStatements(statements, language);
}

function groupNearby(changes: readonly Hunk[]): Hunk[][] {
  const groups: Hunk[][] = [];
  let end = -Infinity;
  for (const change of changes) {
    if (change.index - end > NEARBY) groups.push([]);
    groups.at(-1)?.push(change);
    end = change.index + change.yours.length;
  }
  return groups;
}

/** A change for each statement, if both sides have the same number of them. */
function splitChange(change: Hunk): Hunk[] {
  const { index, yours, ours } = change;
  if (yours.length !== ours.length) return [change];
  return yours.map((statement, n) => ({ index: index + n, yours: [statement], ours: ours.slice(n, n + 1) }));
}

function changesBetween(yours: Statement[], ours: Statement[]): Hunk[] {
  const comparator = (one: Statement, other: Statement) =>
    one.key === other.key && one.depth === other.depth && one.within[0] === other.within[0];
  const changes: Hunk[] = [];
  let index = 0;
  let open: Hunk | undefined;
  for (const { added, removed, value } of diffArrays(yours, ours, { comparator })) {
    if (added || removed) {
      open ??= { index, yours: [], ours: [] };
      open[added ? 'ours' : 'yours'] = value;
      if (!changes.includes(open)) changes.push(open);
    } else {
      open = undefined;
    }
    if (!added) index += value.length;
  }
  return changes;
}

function limited(passesWith: PassesWith): PassesWith {
  let tries = 0;
  return async (swap) => ++tries <= MAX_TRIES && passesWith(swap);
}

/** @returns undefined if the two differ only in formatting and comments */
function compareFile(ourFile: Swap, path: string, yourText: string): Differing | undefined {
  const { file, text, language } = ourFile;
  if (!/\.(ts|py)$/.test(file)) return { ...ourFile, path, yours: [], changes: [], hasOwnPrints: false };
  const ours = readStatements(text, language);
  const all = readStatements(yourText, language);
  const isOwnPrint = ({ kind, key }: Statement) => kind === 'print' && !ours.some((each) => each.key === key);
  const yours = all.filter((statement) => !isOwnPrint(statement));
  const changes = changesBetween(yours, ours);
  const hasOwnPrints = yours.length < all.length;
  return changes.length > 0 || hasOwnPrints ? { ...ourFile, path, yours, changes, hasOwnPrints } : undefined;
}

/** Provided files come first, because the functions in the others have their own checks. Files with only new prints come last. */
async function differingFiles({ lesson, languages, code, texts }: Judged): Promise<Differing[]> {
  const found: Differing[] = [];
  for (const language of new Set(languages)) {
    for (const [file, text] of await solutionOf(language, lesson.number)) {
      const [folder, name] = file.split('/');
      if (name !== undefined && folder !== lesson.system && folder !== 'shared') continue;
      const path = join(code[language], file);
      // On Windows, editors and Git can change the line endings.
      const yours = (texts[language].get(file) ?? text).replaceAll('\r\n', '\n');
      const differing = yours !== text && compareFile({ language, file, text }, path, yours);
      if (differing) found.push(differing);
    }
  }
  const rank = ({ file, language, changes }: Differing) => {
    if (changes.length === 0) return 2;
    return lesson.exercises.some((each) => exerciseFile(each.file, language) === file) ? 1 : 0;
  };
  return found.sort((one, other) => rank(one) - rank(other));
}
