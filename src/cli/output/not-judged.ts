import type { Page } from './paragraph.ts';
import { section } from './rows.ts';

/** More promises than this are counted rather than named. */
const MAX_NAMED = 12;

/** Promises that weren't judged, with a paragraph for each reason. Empty if there are none. */
export function notJudgedSection(promises: readonly { id: string; why: string }[], page: Page): string[] {
  const reasons = [...Map.groupBy(promises, ({ why }) => why)];
  const texts = reasons.map(
    ([why, some]) =>
      `${some.length > MAX_NAMED ? `${some.length} promises` : some.map(({ id }) => id).join(', ')}: ${why}`,
  );
  return section('Not judged', texts, page);
}
