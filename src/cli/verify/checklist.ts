import { spellLanguages } from '../../course/lessons/languages.ts';
import { LIVE_ONLY } from '../../verify/pool/jobs.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { CheckResult } from '../../verify/verdict.ts';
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
 * Prints each check with its result. In a terminal, also shows the current one. All functions that work share
 * a line, except that in watch mode, the one that was just edited doesn't wait for the others. What isn't written
 * yet is left to the summary, except with `--all`.
 */
export async function startChecklist(plan: Plan, context: Context): Promise<Checklist> {
  const { target, functions, checks, justEdited } = plan;
  if (plan.json || plan.junit === 'stdout') return { show: () => {}, step: () => {}, end: () => {} };
  const { paint, print } = context;
  const progress = await ProgressLine.create(context, !context.isTTY);
  let isFirst = true;
  const isFunction = (id: string) => checks.length > 0 && functions.some((each) => each.id === id);
  const endsLine = [justEdited, functions.at(-1)?.id];
  let right: CheckResult[] = [];
  const showRight = () => {
    if (right.length > 0) print(functionsLine(right, context));
    right = [];
  };
  const show = (event: VerifyEvent) => {
    if (event.type === 'started') {
      const { lesson, languages } = target;
      const about = `${spellLanguages(languages)} · seed ${event.seed}`;
      if (isFirst) print(paint.bold(`Session ${lesson.number}: ${lesson.title}`), paint.dim(about));
      isFirst = false;
      const act =
        event.runtime === 'simulated' ? 'In virtual time' : `On live nodes (runtime ${event.runtime})`;
      print('', paint.bold(act));
    } else if (event.type === 'check-started') {
      progress.step(inline(event.promise).replaceAll('`', ''));
    } else if (event.type === 'finished') {
      progress.stop();
      showRight();
    } else if (event.type === 'check-finished') {
      const isRight = isFunction(event.result.id) && event.result.verdict === 'pass';
      if (isRight) right.push(event.result);
      if ((event.result.toWrite && !plan.all) || (isRight && !endsLine.includes(event.result.id))) return;
      progress.stop();
      showRight();
      if (isRight) return;
      print(checkLine(event.result, context));
      // Live nodes will judge all promises again, so the summary won't explain this one.
      const { problem } = event.result;
      if (problem?.code === LIVE_ONLY) print(paint.dim(paragraph('    ', problem.why, context.width)));
    }
  };
  return { show, step: progress.step, end: () => progress.stop() };
}

/** A line of the checklist. */
function checkLine(result: CheckResult, { paint, width }: Page): string {
  if (result.toWrite) return paint.dim(paragraph('  · ', inline(result.promise, paint), width));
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

/** A single line for all functions that work. */
function functionsLine(results: readonly CheckResult[], { paint, width }: Page): string {
  const names = results.map(({ id }) => id).join(', ');
  const ms = results.reduce((sum, result) => sum + result.ms, 0);
  const text = `Your functions do what they should: ${names} ${paint.dim(unbroken(seconds(ms)))}`;
  return paragraph(`  ${paint.green(MARKS.pass)} `, text, width);
}
