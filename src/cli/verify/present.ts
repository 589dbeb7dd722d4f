import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { findServer } from '../../book/server/served-book.ts';
import { formatLanguages, nodeLanguages } from '../../course/lessons/languages.ts';
import { sessionProgress, updateProgress } from '../../course/workspace/progress.ts';
import { atomicWrite, temporaryName } from '../../machine/files/atomic-write.ts';
import { nameFile } from '../../machine/files/files.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { junit } from '../../verify/report/reporters.ts';
import type { Verdict, VerifyResult } from '../../verify/verdict.ts';
import type { Context } from '../context.ts';
import { showError } from '../output/error.ts';
import { paragraph } from '../output/paragraph.ts';
import { row } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import { courseEntries, entryAfter, offerFromScratch } from '../session/course-entries.ts';
import type { SessionTarget } from '../session/session-target.ts';
import type { Plan } from './plan.ts';
import { keepResults } from './saved-results.ts';
import { verifySummary } from './verdict-text.ts';

/** The exit code for each verdict of a run. */
export const EXIT_CODES: Readonly<Record<Verdict, ExitCode>> = {
  pass: ExitCode.ok,
  fail: ExitCode.checksFailed,
  inconclusive: ExitCode.inconclusive,
  environment: ExitCode.environment,
};

/** A run and its verdict. */
export interface Verified {
  result: VerifyResult;
  /** The id for `dsc replay`, if the run was recorded. */
  run: string | undefined;
  /** Whether nodes are still running after this command. */
  nodesRun: boolean;
  /**
   * Descriptions of the faults that the learner had injected. They're undone before the checks, and stay
   * undone.
   */
  healed: string[];
}

/** Prints the verdict or writes the requested report, and saves the results. */
export async function present(verified: Verified, plan: Plan, context: Context): Promise<void> {
  const { result } = verified;
  if (plan.junit === 'stdout') context.print(junit(result).trimEnd());
  if (plan.display) plan.display.verdict(verified);
  else if (plan.json) context.print(JSON.stringify(result));
  else if (plan.junit !== 'stdout') await summarize(verified, plan, context);
  // Save it after printing it, because the verdict counts even if it can't be saved.
  if (!plan.solution) {
    await remember(result, plan).catch((error: unknown) => showError(error, context, plan.json));
  }
  if (typeof plan.junit === 'object') await writeReport(plan.junit.file, junit(result));
}

async function summarize(
  { result, run, nodesRun, healed }: Verified,
  { target, solution, whole, command, again, flags }: Plan,
  context: Context,
): Promise<void> {
  const lines = verifySummary(result, target.lesson, {
    paint: context.paint,
    width: context.width,
    height: (context.stdout as NodeJS.WriteStream).rows || Infinity,
    shownPath: (path) => shownPath(context.cwd, path),
    command,
    again,
    flags,
    own: !solution,
    fromScratch: target.fromScratch,
    whole,
    verbose: context.verbose,
    nodesRun,
    next: solution ? [] : await afterPassing(target, context),
    run,
    book: (await findServer(target.workspace))?.url,
  });
  context.print(...lines, ...healedNote(healed, context));
}

/** Says that the learner's own faults are gone, if there were any. */
export function healedNote(healed: readonly string[], { width }: Context): string[] {
  const note = `Your nodes are running again, without the faults you had injected: ${healed.join('; ')}.`;
  return healed.length === 0 ? [] : ['', paragraph('', note, width)];
}

async function afterPassing(target: SessionTarget, context: Context): Promise<string[]> {
  const session = target.lesson.number;
  const entries = await courseEntries(context.cwd);
  const next = entryAfter(entries, session);
  const noted = (command: string, note: string) => `${command} ${context.paint.dim(`(${note})`)}`;
  const after = next ? `dsc start session-${next.number}` : noted('dsc next', "you've finished the course");
  const offer = offerFromScratch(entries, target);
  const or = offer ? [row('Or', noted(offer, 'build it all yourself'), context)] : [];
  if (!entries.some(({ number, current }) => current && number === session))
    return [row('Next', after, context), ...or];
  const loop = noted('npx dsc', 'use what you built, break it, and take the quiz');
  return [row('Next', loop, context), row('Then', after, context), ...or];
}

/** Saves the results for `dsc list`, `dsc hint`, and `dsc progress`. */
async function remember(result: VerifyResult, { target, whole }: Plan): Promise<void> {
  await keepResults(target.workspace, result.session, result.results, whole, result.notJudged, result.seed);
  if (!whole || !result.passed) return;
  await updateProgress(target.workspace, (progress) => {
    const session = sessionProgress(progress, result.session);
    session.passedAt ??= new Date().toISOString();
    session.passedIn = [...new Set([...(session.passedIn ?? []), formatLanguages(nodeLanguages(target))])];
  });
}

/** Creates the report's folder, and makes sure that the report can be written before the checks start. */
export async function prepareReport(file: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  const probe = join(dirname(file), temporaryName(basename(file)));
  await writeFile(probe, '').catch((error: unknown) => {
    throw nameFile(error, file);
  });
  await rm(probe);
  const existing = await stat(file).catch(() => undefined);
  // If this run ends early, an older report mustn't pass for its result.
  if (existing?.isFile()) await atomicWrite(file, '');
  if (!existing?.isDirectory()) return;
  throw new UserError(`${file} is a folder.`, {
    code: 'output-is-folder',
    fix: '--output takes the name of a file.',
    exitCode: ExitCode.usage,
  });
}

/** Replaces a file in one step. Something like /dev/stdout can't be replaced, so it's written to directly. */
async function writeReport(file: string, text: string): Promise<void> {
  const existing = await stat(file).catch(() => undefined);
  await (existing?.isFile() === false ? writeFile(file, text) : atomicWrite(file, text));
}
