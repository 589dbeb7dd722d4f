import { inLanguage } from '../../course/derive/stub.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { CheckInfo, Hints } from '../check.ts';

/**
 * The hints for a failed check, with code as it's spelled in the learner's language. The second hint refers to
 * provided code, so a from-scratch stage gets its task from the contract instead.
 * @param failure what went wrong; its own hints fit better than those of the check
 * @param languages the nodes' languages; only the first is used
 */
export function helpWith(
  { hints, stage }: Pick<CheckInfo, 'hints' | 'stage'>,
  failure: { hints?: Hints | undefined } | undefined,
  [language = 'typescript']: readonly Language[],
): Hints {
  const [nudge, place] = failure?.hints ?? hints;
  if (stage) return [nudge, stage.task];
  return [inLanguage(nudge, language), inLanguage(place, language)];
}
