import { notJudgedWords } from '../../verify/report/wording.ts';
import type { Page } from './paragraph.ts';
import { section } from './rows.ts';

/** Checks that weren't judged, with a paragraph for each reason. Empty if there are none. */
export function notJudgedSection(checks: readonly { id: string; why: string }[], page: Page): string[] {
  return section('Not judged', notJudgedWords(checks), page);
}
