import { expect, test } from 'vitest';
import { mutantsOf, nameOf } from '../../../accuracy/alteration.ts';
import { readCatches } from '../../../accuracy/results.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { findImpact, type Impact } from '../../../src/verify/virtual/impact.ts';
import { repeats } from '../../support/repeats.ts';

/** For each chapter with functions to write: its session, and a mutant with the mistake that it's about. */
const MAIN_MISTAKES: [chapter: number, session: number, mutant: string][] = [
  [2, 1, 'no-memory'],
  [3, 2, 'responds-before-sync'],
  [4, 3, 'owner-by-modulo'],
  [5, 3, 'cp-always-serves'],
  [6, 4, 'acknowledges-at-once'],
  [7, 5, 'strong-believes-in-itself'],
  [8, 6, 'nobody-is-given-up'],
  [9, 6, 'no-limit'],
  [10, 7, 'jumps-over-the-gap'],
  [12, 8, 'leads-on'],
  [13, 8, 'votes-twice'],
  [14, 9, 'commits-earlier-terms'],
  [14, 9, 'cuts-for-every-message'],
  [15, 10, 'executes-twice'],
];

test.each(repeats(MAIN_MISTAKES))(
  'the short search finds a scripted check for chapter %i (session %i, %s)',
  async (_chapter, session, mutant) => {
    const mutants = await mutantsOf(session);
    const alteration = mutants.find(({ id, language }) => id === mutant && language === 'typescript')!;
    const name = (await readCatches()).get(nameOf(alteration))!.function!;
    const impact = await withCode({ session, languages: ['typescript'], alteration }, (code) =>
      findImpact({ ...code, name, seed: 1, runs: 'recorded', signal: new AbortController().signal }),
    );
    expect(impact).toHaveProperty('sentence');
    expect((impact as Impact).check.id).not.toBe('bad-day');
  },
);
