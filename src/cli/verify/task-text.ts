/** Lays out the function that a learner has to write next. */
import type { Stub, ToWrite } from '../../verify/outcome.ts';
import { stubVerb } from '../../verify/report/wording.ts';
import { inline } from '../output/inline.ts';
import type { Page } from '../output/paragraph.ts';
import { FOLD, heightOf, row, stacked } from '../output/rows.ts';
import type { StartFailuresPage } from '../session/start-failures.ts';
import { whereRow } from './broken-property.ts';
import type { TaskDetails } from './task-details.ts';

const INDENT = '  ';

/**
 * Shows the function to write, and its task. Empty lines are dropped if it doesn't fit.
 * @param rows where to write it, and where to read about it. They come last, so that they stay visible, or first on the
 * loop's screen, which starts at the top.
 */
export function taskToWrite(
  toWrite: ToWrite,
  details: TaskDetails | undefined,
  rows: string[],
  page: Page & { height: number; hasKeys?: boolean },
): string[] {
  const title = row(`To ${stubVerb(toWrite)}`, inline(toWrite.property, page.paint), page);
  if (!details) return [title, ...rows];
  const waiting = details.waiting.map(({ name, waitsFor }) =>
    row('Waiting', `Your ${name} can't be checked until ${waitsFor} is finished.`, page),
  );
  const task = textLines(details, page);
  const spacious = page.hasKeys
    ? [...waiting, title, ...rows, FOLD, ...task]
    : stacked([title], task, [...waiting, ...rows]);
  return heightOf(spacious, page.width) <= page.height ? spacious : spacious.filter((line) => line !== '');
}

/** Where a stub is, and if its function is begun, what to do about it. */
export function stubRows({ place, advice }: Stub, page: StartFailuresPage): string[] {
  return [...whereRow(place, page), ...(advice ? [row('', advice, page)] : [])];
}

function textLines({ text }: TaskDetails, { paint, width }: Page): string[] {
  const lines = text({ paint, width: width - INDENT.length }).split('\n');
  return lines.map((line) => line && INDENT + line);
}
