/** Decides what becomes of a file that isn't the way dsc left it. */
import { mergeIfSafe } from '../derive/edited-file.ts';
import { isStandIn } from '../derive/stand-in.ts';
import type { Language } from '../lessons/languages.ts';
import { functionCode } from '../source/function-code.ts';
import { hasSameCode } from '../source/statements.ts';
import { wordsOf } from '../source/words.ts';

/** What a file is for. It's the same in every session. */
export type Role =
  /** Nodes or dsc need the session's version. */
  | { kind: 'provided' }
  /** The learner writes these functions in it. */
  | { kind: 'exercise'; functions: string[]; starter: string }
  /** The course also works with the learner's own: a README, or an editor's settings. */
  | { kind: 'optional' }
  /** Each line stands alone, as in `.gitignore`. */
  | { kind: 'list' };

/** Versions of one file, all with LF line endings. */
export interface Texts {
  /** Undefined if it isn't code. */
  language: Language | undefined;
  /** What's in the workspace. */
  present: string;
  /** What the session comes with. */
  wanted: string;
  /** What dsc wrote last. Undefined if that was another version of dsc, and this machine has no copy. */
  original: string | undefined;
  /** What any session comes with, including `wanted`. */
  versions: string[];
}

/** `base` is the course's version that the file is based on afterward. */
export type Reconciled =
  | { action: 'kept'; base?: string }
  | { action: 'created' | 'updated' | 'merged' | 'replaced'; text: string; base: string };

/** @returns `merged` or `replaced` if the learner's version has to go to a backup; `updated` if they wrote none of it */
export function reconcile(role: Role, texts: Texts): Reconciled {
  const { present, wanted, original, language } = texts;
  if (role.kind === 'exercise') return reconcileExercise(role, texts);
  if (role.kind === 'provided') return reconcileProvided(texts);
  if (original === wanted) return { action: 'kept', base: original };
  if (role.kind === 'optional') return merged(original, present, wanted, language) ?? { action: 'kept' };
  const lines = present.trimEnd().split('\n');
  const missing = wanted.split('\n').filter((line) => line !== '' && !lines.includes(line));
  if (missing.length === 0) return { action: 'kept', base: wanted };
  return { action: 'merged', text: [...lines, ...missing, ''].join('\n'), base: wanted };
}

function reconcileProvided({ present, wanted, original, versions, language }: Texts): Reconciled {
  if (versions.includes(present)) return install('updated', wanted);
  if (original === undefined) return install('replaced', wanted);
  // Git, or an editor that still had the file open, can bring back another session's version.
  const base = nearest(present, [original, ...versions], language);
  if (base === wanted) return { action: 'kept', base };
  return merged(base, present, wanted, language) ?? install('replaced', wanted);
}

/**
 * Decides what becomes of a file in which the learner writes functions. Nothing that they wrote is ever lost, because
 * `writeFiles` backs up a file before it's `merged` or `replaced`.
 *
 * A stand-in is provided code for as long as it's wanted. In its own session, it's replaced if it still has our
 * functions. Otherwise it stays, because git can merge the mark into the learner's own file, and only they can tell.
 *
 * Any other file holds none of their work if it has the same code as the starter, or as what dsc wrote last
 * (`original`). It then becomes `wanted`, unless it already has that code. It might still have their comments, so it
 * counts as `replaced`, unless it's an exact copy of the starter.
 *
 * A file with their work stays as it is, unless a new version of the course has changed the text that they began with.
 * That change is merged into their file. If merging isn't safe, the file is kept if the course changed only comments or
 * formatting, and replaced otherwise, because the provided code might rely on the change. Without `original`, there's
 * nothing to merge from, so the file is kept as long as it has the name of every function to write.
 */
function reconcileExercise({ functions, starter }: Role & { kind: 'exercise' }, texts: Texts): Reconciled {
  const { present, wanted, original, versions, language } = texts;
  const isSameCode = (one: string, other: string) =>
    language !== undefined && hasSameCode(one, other, language);
  if (isStandIn(present) && (isStandIn(wanted) || versions.includes(present)))
    return reconcileProvided(texts);
  if (isStandIn(present))
    return hasOurFunctions(functions, texts) ? install('replaced', wanted) : { action: 'kept' };
  if (present === starter) return install('updated', wanted);
  const untouched = [starter, original].find((text) => text !== undefined && isSameCode(text, present));
  if (untouched === wanted) return { action: 'kept', base: wanted };
  if (untouched !== undefined) return install('replaced', wanted);

  if (original === undefined) {
    const words = wordsOf(present, language);
    const hasEveryFunction = functions.every((name) => words.includes(name));
    return hasEveryFunction ? { action: 'kept' } : install('replaced', wanted);
  }
  const current = nearest(original, versions, language);
  const kept: Reconciled = { action: 'kept', base: original };
  // A merge must never put our solution, or its mark, into the learner's file.
  if (current === original || isStandIn(current)) return kept;
  const withoutMerge = isSameCode(original, current) ? kept : install('replaced', wanted);
  return merged(original, present, current, language) ?? withoutMerge;
}

function hasOurFunctions(
  functions: readonly string[],
  { present, original, versions, language }: Texts,
): boolean {
  const code = functionCode(present, functions, language!);
  return [original ?? '', ...versions].some((ours) => functionCode(ours, functions, language!) === code);
}

/** The outcome in which the file is exactly the course's text. */
export function install(action: 'created' | 'updated' | 'replaced', text: string): Reconciled {
  return { action, text, base: text };
}

function merged(
  base: string | undefined,
  present: string,
  wanted: string,
  language: Texts['language'],
): Reconciled | undefined {
  if (base === undefined) return undefined;
  const text = mergeIfSafe({ text: present, starter: base }, wanted, language);
  return text === undefined ? undefined : { action: 'merged', text, base: wanted };
}

/** The first of the candidates that are most like the text. */
function nearest(text: string, candidates: readonly string[], language: Texts['language']): string {
  const words = wordsOf(text, language);
  const measured = [...new Set(candidates)].map((each) => ({
    each,
    distance: distance(words, wordsOf(each, language)),
  }));
  return measured.sort((one, other) => one.distance - other.distance)[0]!.each;
}

/** How many words only one of them has. Their order doesn't count, because tools sort imports. */
function distance(one: readonly string[], other: readonly string[]): number {
  const surplus = new Map<string, number>();
  for (const word of one) surplus.set(word, (surplus.get(word) ?? 0) + 1);
  for (const word of other) surplus.set(word, (surplus.get(word) ?? 0) - 1);
  return [...surplus.values()].reduce((sum, count) => sum + Math.abs(count), 0);
}
