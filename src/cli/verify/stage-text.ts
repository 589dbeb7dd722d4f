/** Lays out the stage that someone who builds from scratch has reached. */
import type { Stage } from '../../verify/check.ts';
import type { CheckResult, Failure } from '../../verify/verdict.ts';
import { inline } from '../output/inline.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { readCommand } from '../output/read-command.ts';
import { block, heightOf, row } from '../output/rows.ts';
import { type StartFailuresPage, startFailures } from '../session/start-failures.ts';
import { expectedAndSeen, withStory } from './broken-promise.ts';

/** The end of a bug's timeline matters more than empty lines. */
const STORY_LINES = 8;

/**
 * What to build, an example from the contract, and what dsc saw. For a bug, what led to it comes first, so that the
 * stage is on the screen when the report ends. A screen that scrolls begins with the stage instead.
 * @param footer the last rows, for a bug; undefined on a screen that scrolls
 * @param room how many lines it should take; Infinity if there's no limit
 */
export function stageText(
  { promise, chapter, hints: [nudge], failure, stage }: CheckResult & { failure: Failure; stage: Stage },
  footer: readonly string[] | undefined,
  room: number,
  page: StartFailuresPage,
): string[] {
  const { paint, width } = page;
  const { isMissing, notStarted, output } = failure;
  const { number, of, task, example, comesFirst } = stage;
  // A program that doesn't compile fails the first stage, however far its author has come.
  if (notStarted && !isMissing && (number === 1 || notStarted[0]!.isBuild))
    return startFailures(notStarted, page);
  const title = paragraph(
    isMissing ? '▸ ' : '✖ ',
    `Stage ${number} of ${of}: ${inline(promise, paint)}`,
    width,
  );
  const first = `This session builds on session ${comesFirst}, which you haven't passed here. Begin there: dsc start session-${comesFirst}`;
  const help = comesFirst ? [row('First', first, page)] : [];
  const card = (gap: string[], hint: string[]) => [
    isMissing ? paint.bold(title) : paint.red.bold(title),
    ...gap,
    paragraph('  ', inline(task, paint), width),
    ...(example.length > 0 ? [...gap, ...example.map((line) => `    ${paint.cyan(line)}`)] : []),
    ...gap,
    ...expectedAndSeen(failure, page),
    ...hint,
    row('Read', unbroken(`${readCommand(chapter)} --terminal`), page),
    ...help,
    ...(isMissing ? [] : (footer ?? [])),
  ];
  const hint = nudge && !isMissing && !comesFirst ? [row('Hint', inline(nudge, paint), page)] : [];
  const fits = (lines: string[], spare = 0) => heightOf(lines, width) + spare <= room && lines;
  const spare = isMissing || !footer ? 0 : STORY_LINES;
  const shown = fits(card([''], hint), spare) || fits(card([], hint)) || card([], []);
  if (isMissing) return [...block('Your program printed', output, page), '', ...shown].slice(1);
  if (notStarted) return [...startFailures(notStarted, page), '', ...shown];
  return footer
    ? withStory(shown, failure, room, page)
    : [...shown, '', ...withStory([], failure, Infinity, page)];
}
