import { formatTrack } from '../../course/lessons/languages.ts';
import { LIVE_ONLY } from '../../verify/pool/jobs.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import { type CheckResult, isNextStep } from '../../verify/verdict.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';
import { ProgressLine } from '../output/progress.ts';
import { seconds } from '../output/rows.ts';
import type { Plan } from './plan.ts';
import { MARKS } from './verdict-text.ts';

export interface Checklist {
  show(event: VerifyEvent): void;
  /** Shows what's going on, in a few words. */
  step(text: string): void;
  /** Has to be called at the end, even after an error. */
  end(): void;
}

/**
 * Prints the results of the checks. In a terminal, also shows the current one. Promises that are kept share a line,
 * unless they were asked for by name, or with `--verbose`. Without a terminal, that line grows by a dot for each.
 * All functions that work share a line, too. What isn't written yet is left to the summary, except with `--all`.
 */
export async function startChecklist(plan: Plan, context: Context): Promise<Checklist> {
  const { target, functions, checks } = plan;
  if (plan.display) return { ...plan.display, step: () => {}, end: () => {} };
  if (plan.json || plan.junit === 'stdout') return { show: () => {}, step: () => {}, end: () => {} };
  const { paint, print } = context;
  const progress = await ProgressLine.create(context, !context.isTTY);
  let isFirst = true;
  const isFunction = (id: string) => checks.length > 0 && functions.some((each) => each.id === id);
  let right: CheckResult[] = [];
  const isBrief = plan.whole && !context.verbose;
  const keptLead = `  ${paint.green(MARKS.pass)} `;
  let kept: CheckResult[] = [];
  let ids: string[] = [];
  const showRight = () => {
    progress.stop();
    if (right.length > 0) print(functionsLine(right, context));
    if (kept.length > 0) print(`${context.isTTY ? keptLead : ' '}${keptText(kept, context)}`);
    [right, kept] = [[], []];
  };
  const keep = (result: CheckResult) => {
    if (right.length > 0) showRight();
    if (!context.isTTY) context.stdout.write(kept.length === 0 ? `${keptLead}.` : '.');
    kept.push(result);
  };
  const show = (event: VerifyEvent) => {
    if (event.type === 'started') {
      const { lesson } = target;
      const about = `${formatTrack(target)} · seed ${event.seed}`;
      if (isFirst) print(paint.bold(`Session ${lesson.number}: ${lesson.title}`), paint.dim(about));
      if (isFirst || !isBrief) print('');
      isFirst = false;
      ids = event.checks.map(({ id }) => id);
      const act =
        { simulated: 'In virtual time', build: 'Building' }[event.runtime] ??
        `On live nodes (runtime ${event.runtime})`;
      print(paint.bold(act));
    } else if (event.type === 'check-started') {
      progress.step(
        `${ids.indexOf(event.id) + 1}/${ids.length} ${inline(event.promise).replaceAll('`', '')}`,
      );
    } else if (event.type === 'finished') {
      showRight();
    } else if (event.type === 'check-finished') {
      const isRight = isFunction(event.result.id) && event.result.verdict === 'pass';
      if (isRight) right.push(event.result);
      else if (isBrief && event.result.verdict === 'pass') return keep(event.result);
      if ((event.result.toWrite && !plan.all) || (isRight && event.result.id !== functions.at(-1)?.id))
        return;
      showRight();
      if (isRight || (isNextStep(event.result) && !plan.all)) return;
      print(checkLine(event.result, context));
      // Live nodes will judge all promises again, so the summary won't explain this one.
      const { problem } = event.result;
      if (problem?.code === LIVE_ONLY) print(paint.dim(paragraph('    ', problem.why, context.width)));
    }
  };
  return { show, step: progress.step, end: showRight };
}

/** A line of the checklist. */
function checkLine(result: CheckResult, { paint, width }: Page): string {
  if (result.toWrite || isNextStep(result))
    return paint.dim(paragraph('  · ', inline(result.promise, paint), width));
  const color = {
    pass: paint.green,
    fail: paint.red,
    inconclusive: paint.yellow,
    environment: paint.yellow,
  };
  const mark = color[result.verdict](MARKS[result.verdict]);
  const again = result.attempts > 1 ? `, ${result.attempts} attempts` : '';
  return paragraph(
    `  ${mark} `,
    `${inline(result.promise, paint)} ${paint.dim(unbroken(`${seconds(result.ms)}${again}`))}`,
    width,
  );
}

function keptText(results: readonly CheckResult[], { paint }: Page): string {
  return `${results.length} ${results.length === 1 ? 'promise' : 'promises'} kept ${paint.dim(timeOf(results))}`;
}

function timeOf(results: readonly CheckResult[]): string {
  return seconds(results.reduce((sum, { ms }) => sum + ms, 0));
}

/** A single line for all functions that work. */
function functionsLine(results: readonly CheckResult[], { paint, width }: Page): string {
  const names = results.map(({ id }) => id).join(', ');
  const text = `Your functions do what they should: ${names} ${paint.dim(unbroken(timeOf(results)))}`;
  return paragraph(`  ${paint.green(MARKS.pass)} `, text, width);
}
