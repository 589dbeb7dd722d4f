import { notJudgedWords } from '../../verify/report/wording.ts';
import type { Page } from './paragraph.ts';
import { section } from './rows.ts';

/** Promises that weren't judged, with a paragraph for each reason. Empty if there are none. */
export function notJudgedSection(promises: readonly { id: string; why: string }[], page: Page): string[] {
  return section('Not judged', notJudgedWords(promises), page);
}
