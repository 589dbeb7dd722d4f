import { inLanguage } from '../../course/derive/stub.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Hints, Property } from '../check.ts';

/**
 * The hints for a broken promise, with code as it's spelled in the learner's language.
 * @param failure what went wrong; its own hints fit better than those of the promise
 * @param languages those of the nodes; the first one counts
 */
export function helpWith(
  { hints }: Pick<Property, 'hints'>,
  failure: { hints?: Hints } | undefined,
  [language = 'typescript']: readonly Language[],
): Hints {
  const [nudge, place] = failure?.hints ?? hints;
  return [inLanguage(nudge, language), inLanguage(place, language)];
}
