import type { Standing } from '../../verify/outcome.ts';
import { STANDINGS } from '../../verify/report/wording.ts';
import type { Page } from './paragraph.ts';

const COLORS = {
  pass: 'green',
  fail: 'red',
  inconclusive: 'yellow',
  environment: 'yellow',
  unwritten: 'dim',
  'not-reached': 'dim',
  'not-judged': 'dim',
} as const satisfies Record<Standing, string>;

export function colorOfStanding(standing: Standing, { paint }: Pick<Page, 'paint'>): Page['paint'] {
  return paint[COLORS[standing]];
}

/** The colored sign in front of a promise. */
export function markOf(standing: Standing, page: Pick<Page, 'paint'>): string {
  return colorOfStanding(standing, page)(STANDINGS[standing].mark);
}
