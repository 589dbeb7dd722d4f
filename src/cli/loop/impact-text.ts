/** Lays out a bug's impact: the promise that a cluster breaks when it runs the learner's faulty function. */

import { NO_IMPACT_FOUND, NO_IMPACT_SEARCH, searchWords, TITLES } from '../../verify/report/wording.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { brokenPromise } from '../verify/broken-promise.ts';
import { plainPage } from '../verify/verdict-text.ts';
import type { BrokenRun, ImpactSearch } from './state.ts';

/** The impact in one sentence. Undefined until a promise has broken. */
export function impactSentence(search: ImpactSearch, { paint }: Context): string | undefined {
  const sentence = bestRunOf(search)?.sentence;
  return sentence && `${paint.bold(TITLES.impact)} ${inline(sentence, paint)}.`;
}

/**
 * The best run so far, and how the search is going.
 * @param room how many lines it should take; Infinity if there's no limit
 */
export function impactPage(search: ImpactSearch, room: number, context: Context): string[] {
  const status = statusLines(search, context);
  const check = bestRunOf(search)?.check;
  if (check?.outcome.kind !== 'broken') return status;
  const help = [paragraph('', impactSentence(search, context)!, context.width), ...status];
  // If output is only appended, what changes has to come last.
  return brokenPromise(check.promise, check.outcome, help, room, {
    ...plainPage(context),
    hasKeys: context.isTTY,
  });
}

function bestRunOf(search: ImpactSearch): BrokenRun | undefined {
  if (search.state === 'searching') return search.first;
  return search.state === 'found' ? search : undefined;
}

function statusLines(search: ImpactSearch, { paint, width, isTTY }: Context): string[] {
  switch (search.state) {
    case 'searching': {
      // If output is only appended, leave out the run count, because each update would print another line.
      const words = searchWords(search.first !== undefined, isTTY ? search.progress : undefined);
      const wait = search.first ? [] : ["You don't have to wait. If you go back, dsc keeps looking."];
      return [`${words} ...`, ...wait].map((text) => paint.dim(paragraph('', text, width)));
    }
    case 'trying-recorded':
    case 'not-in-recorded':
    case 'found':
      return [];
    case 'nothing-found':
      return [paragraph('', NO_IMPACT_FOUND, width)];
    case 'impossible':
      return [paragraph('', NO_IMPACT_SEARCH, width)];
  }
}
