import { findFunction, type Named, type Sources, withOurVersions } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';

/** The learner's code and ours, and the functions of a session. */
export interface Versions {
  theirs: Sources;
  ours: Sources;
  functions: readonly Named[];
  language: Language;
}

/**
 * Finds the function that made another one fail. It takes two things to be blamed: the scenario passes if only this
 * function is ours, and it fails if only this function is the learner's.
 * @param judge tries the scenario with some changed files; undefined if they can't be judged
 * @returns undefined if it's the failed function itself, or if that's not clear
 */
export async function findCulprit(
  failed: Named,
  { theirs, ours, functions, language }: Versions,
  judge: (changed: Sources) => Promise<'pass' | 'fail' | undefined>,
): Promise<Named | undefined> {
  const differing = functions.filter((each) => {
    const their = findFunction(theirs, each, language);
    return their && their.text !== findFunction(ours, each, language)!.text;
  });
  const suspects = differing.filter((each) => each !== failed);
  const withOurs = (some: readonly Named[]) => judge(withOurVersions(theirs, ours, some, language)!);
  // Usually, the failed function is wrong, and one try shows that.
  if (suspects.length === 0 || (await withOurs(suspects)) !== 'pass') return undefined;
  for (const suspect of suspects) {
    if (suspects.length > 1 && (await withOurs([suspect])) !== 'pass') continue;
    if ((await withOurs(differing.filter((each) => each !== suspect))) === 'fail') return suspect;
  }
  return undefined;
}
