/** Lays out a check's failure. The timeline comes first, so that the verdict is on the screen when the report ends. */

import { drawHistory } from '../../verify/linearizability/draw.ts';
import { type BrokenProperty, errorOf, type Mismatch, type Outcome } from '../../verify/outcome.ts';
import type { Timeline } from '../../verify/report/timeline.ts';
import { errorWords, TITLES } from '../../verify/report/wording.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';
import { block, FOLD, heightOf, row, section, stacked } from '../output/rows.ts';
import { laneNames, renderTimeline } from '../output/timeline.ts';

/** The fewest and the most timeline events to show, whatever the terminal's size. */
const EVENTS = { least: 6, most: 40 };

interface ReportPage extends Page {
  shownPath(path: string): string;
  hasKeys?: boolean;
}

/**
 * What led to a broken property, and then what was expected and what was seen.
 * @param help where to look, and a hint
 * @param room how many lines it should take from the timeline on; Infinity if there's no limit
 */
export function brokenProperty(
  property: string,
  failure: BrokenProperty,
  help: readonly string[],
  room: number,
  page: ReportPage,
): string[] {
  const title = page.paint.red.bold(paragraph('✖ ', inline(property, page.paint), page.width));
  return withTimeline(
    [title, ...errorRows(failure, page), ...expectedAndSeen(failure, page), ...help],
    failure,
    room,
    page,
  );
}

/** The error that a node printed, and its place in the learner's code. Empty if there's none. */
export function errorRows(outcome: Outcome, page: ReportPage): string[] {
  const error = errorOf(outcome);
  if (!error) return [];
  const cause = error.cause ? [row('', error.cause, page)] : [];
  return [row('Error', errorWords(error), page), ...whereRow(error.place, page), ...cause];
}

export function whereRow(place: string | undefined, page: ReportPage): string[] {
  return place ? [row('Where', unbroken(page.shownPath(place)), page)] : [];
}

/** The rows that say what was expected and what was seen. */
export function expectedAndSeen({ expected, seen }: Mismatch, page: Page): string[] {
  return [row('Expected', spaced(expected), page), row('Seen', spaced(seen), page)];
}

/**
 * Puts the settings, the timeline, and the evidence of a failure above these lines, or on the loop's screen, below them.
 * For `room`, see `brokenProperty`.
 */
export function withTimeline(
  last: string[],
  failure: BrokenProperty,
  room: number,
  page: ReportPage,
): string[] {
  const { paint, width } = page;
  const { settings, timeline, output, evidence } = failure;
  const proof = [...historyBlock(failure, page), ...section('Evidence', evidence.map(spaced), page)];
  const verdict = [...proof, '', ...last];
  const shown = (lines: string[]) => lines.map((line) => withShownPaths(line, page));
  const hasPrints = timeline.rows.some(({ kind }) => kind === 'print');
  const drawing = fittedTimeline(timeline, room - 1 - heightOf(verdict, width), page);
  // If the top scrolls off the screen, repeat the participants' names below the timeline.
  const isTooLong = heightOf([...drawing, ...verdict], width) > room;
  if (isTooLong) drawing.push(...laneNames(timeline, paint, width - 4));
  const details = stacked(
    section(TITLES.settings, settings ? [settings] : [], page),
    block(TITLES.output, hasPrints ? [] : shown(output), page),
    block('Timeline', shown(drawing), page),
    proof,
  );
  return page.hasKeys ? [...last, FOLD, ...details] : stacked(details, last);
}

/** The operations that contradict each other, as bars that fit the page. Empty if there are none. */
export function historyBlock({ history }: BrokenProperty, page: Page): string[] {
  return block(TITLES.history, drawHistory(history, page.width - 4), page);
}

/** The timeline with as many events as fit in this many lines. */
export function fittedTimeline(timeline: Timeline, lines: number, { paint, width }: Page): string[] {
  for (let events = EVENTS.most; ; events--) {
    const drawing = renderTimeline(timeline, paint, width - 4, events);
    if (events === EVENTS.least || heightOf(drawing, width) <= lines) return drawing;
  }
}

/** Puts spaces between the fields of JSON, so that it can wrap. */
export function spaced(text: string): string {
  return text.replace(/,(?=\{?"\w+":)/g, ', ');
}

/** Shortens paths in a traceback as everywhere else, so that the learner's files stand out. */
export function withShownPaths(line: string, { shownPath }: ReportPage): string {
  return line.replace(
    /(?:file:\/\/)?(\/?\b[a-z]:[\\/]|\/)([^\s"'():]+)/gi,
    (written, root: string, rest: string) => {
      const path = root.replace(/^\/(?=.:)/, '') + rest;
      const shown = shownPath(path);
      return shown === path ? written : shown;
    },
  );
}
