/** Lays out a bug's impact: the property that a cluster breaks when it runs the learner's faulty function. */

import { NO_IMPACT_FOUND, NO_IMPACT_SEARCH, searchWords } from '../../verify/report/wording.ts';
import type { Context } from '../context.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { brokenProperty } from '../verify/broken-property.ts';
import { type BrokenRun, impactSentence } from '../verify/impact-summary.ts';
import { plainPage } from '../verify/verdict-text.ts';
import type { ImpactSearch } from './state.ts';

/** A sentence with the impact, or one that says that the search is running. */
export function impactNotice(search: ImpactSearch, context: Context): string | undefined {
  const best = bestRunOf(search);
  if (best) return `${impactSentence(best, context)} ${unbroken('Press s to watch.')}`;
  const isRunning = search.state === 'trying-recorded' || search.state === 'searching';
  return isRunning && context.isTTY ? context.paint.dim(`${searchWords(false)} ...`) : undefined;
}

/**
 * The best run so far, and how the search is going.
 * @param room how many lines it should take; Infinity if there's no limit
 */
export function impactPage(search: ImpactSearch, room: number, context: Context): string[] {
  const status = statusLines(search, context);
  const best = bestRunOf(search);
  if (best?.check.outcome.kind !== 'broken') return status;
  const help = [paragraph('', impactSentence(best, context), context.width), ...status];
  // If output is only appended, what changes has to come last.
  return brokenProperty(best.check.property, best.check.outcome, help, room, {
    ...plainPage(context),
    hasKeys: context.isTTY,
  });
}

/** Undefined until a check has failed. */
export function bestRunOf(search: ImpactSearch): BrokenRun | undefined {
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
