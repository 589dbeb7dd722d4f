/** Puts what the learner has printed on the first screen of any report. */
import { stripVTControlCharacters } from 'node:util';
import widthOf from 'fast-string-width';
import { printable } from '../../machine/printable.ts';
import { type Prints, printsToShow, type VerifyResult } from '../../verify/result.ts';
import { wrap } from '../output/paragraph.ts';
import { FOLD, heightOf, row, withDots } from '../output/rows.ts';
import type { StartFailuresPage } from '../session/start-failures.ts';
import { withShownPaths } from './broken-property.ts';

/** The prints can take a third of the screen, within these limits in lines. */
const LINES = { least: 2, most: 5 };

/** The lines below a report that are still on the screen: the count, a function's impact, and the prompt. */
const LINES_BELOW = 3;

type ReportPage = StartFailuresPage & { height: number; hasKeys?: boolean };

/** @param report lays out the rest, for a terminal of that height */
export function withPrints(
  result: VerifyResult,
  page: ReportPage,
  report: (height: number) => string[],
): string[] {
  const { height, width, hasKeys } = page;
  const plain = report(height);
  const shown = printsToShow(result.results);
  if (!shown || isInView(shown.texts, plain, page)) return plain;
  const rows = printedRows(shown, page);
  const lines = report(height - heightOf([rows], width));
  if (!hasKeys) return [...lines, rows];
  // What's above the fold stays in view. A pass has only its title there.
  if (result.verdict === 'pass' && !result.incident) return lines.toSpliced(1, 0, rows, FOLD);
  return lines.toSpliced(lines.includes(FOLD) ? lines.indexOf(FOLD) : Infinity, 0, rows);
}

/** Whether the report already has all of them on its first screen, as a short story does. */
function isInView(texts: readonly string[], report: string[], { height, hasKeys }: ReportPage): boolean {
  const lines = stripVTControlCharacters(report.join('\n')).split('\n');
  const inView = hasKeys ? lines.slice(0, height) : lines.slice(LINES_BELOW - height);
  const withoutSpaces = (text: string) => text.replace(/\s/g, '');
  return texts.every((text) => withoutSpaces(inView.join('')).includes(withoutSpaces(`prints: ${text}`)));
}

/** The first prints and the last ones. They're cut to a line each unless all fit. */
function printedRows({ texts, count, origin }: Prints, page: ReportPage): string {
  const room =
    page.height === Infinity
      ? Infinity
      : Math.min(LINES.most, Math.max(LINES.least, Math.floor(page.height / 3)));
  const first = Math.floor(Math.min(room - 1, texts.length) / 2);
  const kept =
    count <= Math.min(room, texts.length) ? [...texts] : texts.toSpliced(first, texts.length - room + 1);
  const linesEach = Math.floor(room / (kept.length + (kept.length < count ? 1 : 0)));
  const label = `  ${page.paint.bold('Printed')}   `;
  const margin = ' '.repeat(widthOf(label));
  const columns = page.width - margin.length;
  const rows = kept.map((text, index) => {
    const shown = withShownPaths(printable(text, false), page);
    const lines = wrap(shown, columns, { hard: true }).split('\n');
    if (lines.length > linesEach)
      lines.splice(linesEach - 1, Infinity, withDots(lines[linesEach - 1]!, columns));
    return lines.map((line, n) => (index + n === 0 ? label : margin) + line).join('\n');
  });
  const note = (text: string) => row('', page.paint.dim(text), page);
  if (kept.length < count) rows.splice(first || 1, 0, note(`... ${count - kept.length} more`));
  if (origin) rows.push(note(`(${origin})`));
  return rows.join('\n');
}
