import { resolve } from 'node:path';
import { findServer } from '../../book/server/served-book.ts';
import { spellLanguages } from '../../course/lessons/languages.ts';
import { sessionProgress, updateProgress } from '../../course/workspace/progress.ts';
import { LIVE_ONLY } from '../../verify/pool/jobs.ts';
import { junit } from '../../verify/report/reporters.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { CheckResult, VerifyResult } from '../../verify/verdict.ts';
import type { Context } from '../context.ts';
import { courseEntries, courseFinished, entryAfter } from '../menu/course-entries.ts';
import { showError } from '../output/error.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { ProgressLine } from '../output/progress.ts';
import { row } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import type { VerifyJob, VerifyOptions } from './plan.ts';
import { writeReport } from './report-file.ts';
import { keepResults } from './saved-results.ts';
import { checkLine, functionsLine, verifySummary } from './verdict-text.ts';

/** A run and its verdict. */
export interface Verified {
  result: VerifyResult;
  /** The id for `dsc replay`, if the run was recorded. */
  run?: string;
  /** Whether nodes are still running after this command. */
  nodesRun: boolean;
  /**
   * Descriptions of the faults that the learner had injected. They're undone before the checks, and stay
   * undone.
   */
  healed: string[];
}

export interface Checklist {
  show(event: VerifyEvent): void;
  /** Shows what's going on, in a few words. */
  step(text: string): void;
  /** Has to be called at the end, even after an error. */
  end(): void;
}

/**
 * Prints each check with its result. In a terminal, also shows the current one. All functions that work share
 * a line, except that in watch mode, the one that was just edited doesn't wait for the others.
 */
export async function liveChecklist(job: VerifyJob): Promise<Checklist> {
  const { target, functions, checks, options, context } = job;
  if (options.json || (options.reporter && !options.output))
    return { show: () => {}, step: () => {}, end: () => {} };
  const { paint, print } = context;
  const progress = await ProgressLine.create(context, !context.isTTY);
  let isFirst = true;
  const isFunction = (id: string) => checks.length > 0 && functions.some((each) => each.id === id);
  const endsLine = [options.watch && functions[0]?.id, functions.at(-1)?.id];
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
    } else if (event.type === 'check-finished') {
      const isRight = isFunction(event.result.id) && event.result.verdict === 'pass';
      if (isRight) right.push(event.result);
      if (isRight && !endsLine.includes(event.result.id)) return;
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

/** Prints the verdict or writes the requested report, and saves the results. */
export async function present(verified: Verified, job: VerifyJob): Promise<void> {
  const { options, context } = job;
  const { result } = verified;
  const report = options.reporter && junit(result);
  if (report && !options.output) context.print(report.trimEnd());
  if (options.json) context.print(JSON.stringify(result));
  else if (!report || options.output) await summarize(verified, job);
  // Save it after printing it, because the verdict counts even if it can't be saved.
  if (!options.solution) {
    await remember(result, job).catch((error: unknown) => showError(error, context, options.json));
  }
  if (report && options.output) await writeReport(resolve(context.cwd, options.output), report);
}

async function summarize(
  { result, run, nodesRun, healed }: Verified,
  { target, whole, options, context }: VerifyJob,
): Promise<void> {
  const lines = verifySummary(result, target.lesson, {
    paint: context.paint,
    width: context.width,
    height: (context.stdout as NodeJS.WriteStream).rows || Infinity,
    shownPath: (path) => shownPath(context.cwd, path),
    command: spellCommand(result.session, options),
    own: !options.solution,
    whole,
    nodesRun,
    next: options.solution ? [] : await afterPassing(result.session, context),
    run,
    book: (await findServer(target.workspace))?.url,
  });
  context.print(...lines);
  if (healed.length === 0) return;
  const note = `Your nodes are running again, without the faults you had injected: ${healed.join('; ')}.`;
  context.print('', paragraph('', note, context.width));
}

/** The command as it was typed, but without its checks. */
function spellCommand(session: number, { solution, lang, runtime }: VerifyOptions): string {
  const options = [solution && '--solution', lang && `--lang ${lang}`, runtime && `--runtime ${runtime}`];
  return [`dsc verify ${session}`, ...options].filter(Boolean).join(' ');
}

async function afterPassing(session: number, context: Context): Promise<string[]> {
  const next = entryAfter(await courseEntries(context.cwd), session);
  if (!next) return ['', ...(await courseFinished(context))];
  return [row('Next', `dsc start session-${next.number} ${context.paint.dim(`(${next.title})`)}`, context)];
}

/** Saves the results for `dsc list`, `dsc hint`, `dsc progress`, and the menu. */
async function remember(result: VerifyResult, { target, whole }: VerifyJob): Promise<void> {
  await keepResults(target.workspace, result.session, result.results, whole);
  if (!whole) return;
  await updateProgress(target.workspace, (progress) => {
    const session = sessionProgress(progress, result.session);
    session.runs += 1;
    if (result.verdict !== 'pass') return;
    session.passedAt ??= new Date().toISOString();
    session.passedIn = [...new Set([...(session.passedIn ?? []), spellLanguages(target.languages)])];
  });
}
