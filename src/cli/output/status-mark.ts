import type { CheckStatus } from '../../verify/outcome.ts';
import { STATUSES } from '../../verify/report/wording.ts';
import type { Page } from './paragraph.ts';

const COLORS = {
  pass: 'green',
  fail: 'red',
  inconclusive: 'yellow',
  environment: 'yellow',
  unwritten: 'dim',
  'not-reached': 'dim',
  'not-judged': 'dim',
} as const satisfies Record<CheckStatus, string>;

export function colorOfStatus(checkStatus: CheckStatus, { paint }: Pick<Page, 'paint'>): Page['paint'] {
  return paint[COLORS[checkStatus]];
}

/** The colored sign in front of a check. */
export function markOf(checkStatus: CheckStatus, page: Pick<Page, 'paint'>): string {
  return colorOfStatus(checkStatus, page)(STATUSES[checkStatus].mark);
}
