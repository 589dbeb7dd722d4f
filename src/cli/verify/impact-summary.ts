/** Tells briefly what a function's bug does to a cluster. */
import { rethrowIfBug } from '../../machine/bugs.ts';
import type { SessionPlan } from '../../session/plan.ts';
import { impactCulpritOf } from '../../verify/outcome.ts';
import { MAYBE_ANOTHER_BUG, searchWords, TITLES } from '../../verify/report/wording.ts';
import { firstToExplain, type VerifyResult } from '../../verify/result.ts';
import type { Impact } from '../../verify/virtual/impact.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { ProgressLine } from '../output/progress.ts';
import { heightOf } from '../output/rows.ts';
import { renderEnding } from '../output/timeline.ts';
import { commandLine, type OptionsOf } from '../program/program.ts';
import { compilerRows } from './compiler-rows.ts';
import { plainPage } from './verdict-text.ts';

export type BrokenRun = Pick<Impact, 'sentence' | 'check'>;

/** The lines that a function's failure usually needs from its title on, with the shell's prompt. */
const FAILURE_LINES = 15;

/** With less room than a diagram needs, there are only the sentences. */
const IMPACT_LINES = { least: 3, withDiagram: 7, most: 14 };

export function impactSentence({ sentence }: BrokenRun, { paint }: Page): string {
  return `${paint.bold(TITLES.impact)} ${inline(sentence, paint)}.`;
}

/** Goes with the sentence, wherever it follows a function's failure. */
export function impactCaveat({ paint, width }: Page): string {
  return paint.dim(paragraph('', MAYBE_ANOTHER_BUG, width));
}

/** The events that led to the harm, in about `room` lines. */
export function impactEvents(
  { check: { outcome } }: BrokenRun,
  room: number,
  { paint, width }: Page,
): string[] {
  return outcome.kind === 'broken' ? renderEnding(outcome.timeline, paint, width, room) : [];
}

/** The function whose impact follows this result of `dsc verify`, if any. Reports for programs have none. */
export function impactCulprit(
  { results }: VerifyResult,
  { target, solution }: SessionPlan,
  { json, reporter, repeat = 1 }: OptionsOf<'verify'>,
): string | undefined {
  if (json || reporter || repeat > 1 || solution || !target.track.hasExercises) return undefined;
  const first = firstToExplain(results);
  return first && impactCulpritOf(first.outcome);
}

/** The most lines that `printImpact` prints. */
export function impactHeight({ typeErrors }: VerifyResult, context: Context): number {
  const height = (context.stdout as NodeJS.WriteStream).rows || Infinity;
  const compiler = compilerRows(typeErrors, Infinity, plainPage(context));
  const room = height - FAILURE_LINES - heightOf(compiler, context.width);
  return room < IMPACT_LINES.withDiagram ? IMPACT_LINES.least : Math.min(IMPACT_LINES.most, room);
}

/**
 * If a function has failed, runs the short search, and prints what it finds.
 * @throws the signal's reason if it aborts
 */
export async function printImpact(
  result: VerifyResult,
  plan: SessionPlan,
  options: OptionsOf<'verify'>,
  context: Context,
): Promise<void> {
  const name = impactCulprit(result, plan, options);
  if (!name) return;
  const { signal, width } = context;
  const { seed, session } = result;
  const progress = await ProgressLine.create(context);
  progress.step(searchWords(false));
  const { recordImpact } = await import('../../session/record-impact.ts');
  // If the search fails, the verdict is still valid.
  const impact = await recordImpact(plan.target, { name, seed, runs: 'recorded', signal }, result)
    .catch(rethrowIfBug)
    .finally(() => progress.stop());
  signal.throwIfAborted();
  if (typeof impact !== 'object') {
    const simulate = commandLine('simulate', {
      session: String(session),
      function: name,
      lang: options.lang,
      seed,
    });
    return context.print(
      paragraph('', `To search longer for a cluster that your function breaks: ${simulate}`, width),
    );
  }
  const sentence = paragraph('', impactSentence(impact, context), width);
  const room = impactHeight(result, context);
  if (room === IMPACT_LINES.least) return context.print(sentence, impactCaveat(context));
  const replay = impact.run ? ' To watch: dsc replay' : '';
  const ending = [sentence, paragraph('', MAYBE_ANOTHER_BUG + replay, width)];
  context.print('', ...impactEvents(impact, room - heightOf(['', ...ending], width), context), ...ending);
}
