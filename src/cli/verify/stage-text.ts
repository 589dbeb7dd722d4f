/** Lays out the stage that someone who builds from scratch has reached. */
import { isLoadFailure } from '../../stack/startup/start-failure.ts';
import type { Stage } from '../../verify/check.ts';
import type { BrokenProperty, NotStarted, ToBuild } from '../../verify/outcome.ts';
import { saysMoreThanStub, stageNumber } from '../../verify/report/wording.ts';
import type { CheckResult } from '../../verify/result.ts';
import { bookCommand } from '../output/book-command.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';
import { block, FOLD, heightOf, row, stacked } from '../output/rows.ts';
import { type StartFailuresPage, startFailures } from '../session/start-failures.ts';
import { errorRows, expectedAndSeen, whereRow, withTimeline } from './broken-property.ts';
import { stubRows } from './task-text.ts';

/** The lines to reserve for the end of a bug's timeline. The stage's empty lines are dropped to make room. */
const TIMELINE_LINES = 8;

type StageResult = CheckResult & { stage: Stage };

interface Card {
  title: string;
  /** The rows that say what dsc found. */
  found: string[];
  /** Dropped if the card doesn't fit even without its empty lines. */
  hint: string[];
  footer: readonly string[];
  /** Only a project has them. */
  hasTypeErrors?: boolean;
}

/**
 * What to build, an example from the contract, and what dsc saw.
 * @param compiler the rows with the type errors
 * @param room how many lines it should take; Infinity if there's no limit
 */
export function stageToBuild(
  check: StageResult,
  toBuild: ToBuild,
  compiler: readonly string[],
  room: number,
  page: StartFailuresPage & { hasKeys?: boolean },
): string[] {
  const { cause, stub } = toBuild;
  const found = [
    ...errorRows(cause, page),
    ...(saysMoreThanStub(toBuild) ? expectedAndSeen(cause, page) : []),
  ];
  if (stub) found.push(row(stub.isBegun ? 'Finish' : 'Write', stub.name, page), ...stubRows(stub, page));
  const title = page.paint.bold(titleOf(check, '▸ ', page));
  const card = fittedCard(
    check,
    { title, found: [...found, ...compiler], hint: [], footer: [] },
    room,
    0,
    page,
  );
  const printed = cause.kind === 'not-started' ? (cause.nodes[0]?.printed ?? []) : [];
  const groups = [block('Your program printed', printed, page), card];
  return stacked(...(page.hasKeys ? groups.toReversed() : groups));
}

/**
 * Like `stageToBuild`, but for a stage that fails because of a bug. The timeline comes first, so that the stage is on
 * the screen when the report ends. The loop's scrolling screen begins with the stage instead.
 * @param compiler lays out the type errors, if there are any, in about so many lines
 * @param footer the last rows; undefined on the loop's screen
 */
export function failedStage(
  check: StageResult,
  failure: NotStarted | BrokenProperty,
  compiler: (room: number) => string[],
  footer: readonly string[] | undefined,
  room: number,
  page: StartFailuresPage,
): string[] {
  const { paint } = page;
  const [nudge] = check.hints;
  const hint = nudge ? [row('Hint', inline(nudge, paint), page)] : [];
  const title = paint.red.bold(titleOf(check, '✖ ', page));
  const mismatch = [...errorRows(failure, page), ...expectedAndSeen(failure, page)];
  const plain = { title, found: mismatch, hint, footer: footer ?? [], hasTypeErrors: compiler(0).length > 0 };
  const inView = footer ? fittedCard(check, plain, 0, 0, page) : [title, ...mismatch, ...hint];
  const spare = room - heightOf(inView, page.width) - (footer ? 0 : TIMELINE_LINES);
  const found = [...mismatch, ...compiler(spare)];
  if (failure.kind === 'broken' && failure.invariant) {
    // The stage's own task would lead to code that works.
    const read = failure.invariant.chapter ? [readRow(check.chapter, page)] : [];
    const rows = [...found, ...whereRow(failure.blame?.place, page), ...hint, ...read, ...(footer ?? [])];
    return withTimeline([title, ...rows], failure, footer ? room : Infinity, page);
  }
  const card = fittedCard(check, { ...plain, found }, room, TIMELINE_LINES, page);
  if (failure.kind === 'not-started') {
    // A program that doesn't compile or load fails stage 1, even if it passed before, so don't show the stage then.
    const isAboutStage =
      check.stage.number > 1 && !failure.nodes.some((node) => node.isBuild || isLoadFailure(node));
    return stacked(startFailures(failure.nodes, page), isAboutStage ? card : []);
  }
  return withTimeline(card, failure, footer ? room : Infinity, page);
}

function readRow(chapter: string, page: Page): string {
  return row('Read', unbroken(`${bookCommand(chapter)} --terminal`), page);
}

function titleOf({ stage, property }: StageResult, mark: string, { paint, width }: Page): string {
  return paragraph(mark, `Stage ${stageNumber(stage)}: ${inline(property, paint)}`, width);
}

/**
 * Lays out a stage so that it fits the screen.
 * @param spare how many lines have to be left over before the card gets empty lines
 */
function fittedCard(
  { stage, chapter }: StageResult,
  card: Card,
  room: number,
  spare: number,
  page: Page & { hasKeys?: boolean },
): string[] {
  const { paint, width } = page;
  const { task, note, example } = stage;
  const inProject = note ? [row('Project', inline(note, paint), page)] : [];
  const toBuild = [paragraph('  ', inline(task, paint), width), ...inProject];
  const exchange = example.map((line) => `    ${paint.cyan(line)}`);
  const next = [readRow(chapter, page), ...card.footer];
  if (page.hasKeys)
    return [card.title, ...card.found, ...card.hint, FOLD, ...stacked(toBuild, exchange, next)];
  const groups = (shown: string[], hint: string[]) => [
    [card.title],
    toBuild,
    shown,
    [...card.found, ...hint, ...next],
  ];
  const spacious = stacked(...groups(exchange, card.hint));
  if (heightOf(spacious, width) + spare <= room) return spacious;
  const compact = groups(exchange, card.hint).flat();
  if (heightOf(compact, width) <= room) return compact;
  // In a project, the plumbing speaks HTTP, so the example matters least.
  return (note || card.hasTypeErrors ? groups([], card.hint) : groups(exchange, [])).flat();
}
