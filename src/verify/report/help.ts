import { inLanguage } from '../../course/derive/stub.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { CheckInfo, Hints } from '../check.ts';

/**
 * The hints for a failed check, with code as it's spelled in the learner's language. The second hint refers to
 * our code, so a whole program doesn't get it.
 * @param failure what went wrong; its own hints fit better than those of the check
 * @param languages the nodes' languages; only the first is used
 */
export function helpWith(
  { hints, stage }: Pick<CheckInfo, 'hints' | 'stage'>,
  failure: { hints?: Hints | undefined } | undefined,
  [language = 'typescript']: readonly Language[],
): readonly [nudge: string, where: string] {
  const [nudge, where, whereInProject = where] = failure?.hints ?? hints;
  if (!stage || stage.program === 'extension')
    return [inLanguage(nudge, language), inLanguage(where, language)];
  // A stage's nudge has only names from the contract, which are the same in every language.
  return [nudge, stage.program === 'project' ? inLanguage(whereInProject, language) : ''];
}
