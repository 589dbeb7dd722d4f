import { join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { parseLanguages } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { ExitCode } from '../../machine/user-error.ts';
import { Workers } from '../../verify/pool/workers.ts';
import { type Simulation, simulate } from '../../verify/virtual/bad-days.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import type { Context } from '../context.ts';
import { ProgressLine } from '../output/progress.ts';
import { seconds, section } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import { commandLine, type OptionsOf } from '../program/program.ts';
import { findTarget, type SessionTarget, solutionTarget } from '../session/session-target.ts';
import { requireCode } from '../verify/plan.ts';
import { EXIT_CODES } from '../verify/present.ts';
import { recordVirtual } from '../verify/two-acts.ts';
import { verifySummary } from '../verify/verdict-text.ts';

const SEEDS = 100;
/** Without a terminal, reports progress after this many runs. */
const REPORT_EVERY = 250;

/**
 * `dsc simulate`: puts simulated nodes through random operations and faults, which are different for each
 * seed.
 */
export async function run(options: OptionsOf<'simulate'>, context: Context): Promise<ExitCode> {
  context.signal.throwIfAborted(); // From here on, this command handles Ctrl-C and cleans up.
  const find = options.solution ? solutionTarget : findTarget;
  const target = await find(context.cwd, options.session);
  if (options.lang) target.languages = parseLanguages(options.lang);
  if (!options.solution) requireCode(target);
  try {
    if (options.solution) await writeSolution(join(target.home, 'code'), target.lesson.number);
    const simulation = await watched(target, options, context);
    const { result, runs } = simulation;
    const isReplayable = result.verdict === 'fail' && !options.solution;
    const recorded = isReplayable ? await recordVirtual(simulation, target) : undefined;
    if (options.json) context.print(JSON.stringify({ ...result, runs }));
    else context.print(...report(simulation, recorded, target.lesson, options, context));
    await context.written(); // A verdict that no one could read isn't a success.
    return EXIT_CODES[result.verdict];
  } finally {
    if (options.solution) await removeFolder(target.home);
  }
}

async function watched(
  { lesson, languages, code }: SessionTarget,
  options: OptionsOf<'simulate'>,
  context: Context,
): Promise<Simulation> {
  // With --seed alone, the learner wants a closer look at that run.
  const seeds = Math.max(1, options.seeds ?? (options.seed === undefined ? SEEDS : 1));
  const progress = await ProgressLine.create(context, options.json);
  progress.step(seeds === 1 ? `simulating seed ${options.seed ?? 1}` : `simulating ${seeds} bad days`);
  const [workers, reference] = [new Workers(), new Reference()];
  try {
    return await simulate({
      lesson,
      languages,
      code,
      composeFile: composeFile(packagePath(), lesson),
      workers,
      ...(!options.solution && { reference }),
      firstSeed: options.seed ?? 1,
      seeds,
      signal: context.signal,
      onProgress: (runs) => {
        if (context.isTTY || runs % REPORT_EVERY === 0) progress.step(`${runs} of ${seeds} bad days`);
      },
    });
  } finally {
    progress.stop();
    await Promise.all([workers.close(), reference.close()]);
  }
}

/**
 * What the learner sees: the first broken promise, as `dsc verify` explains it, or what the nodes went
 * through.
 * @param run the id for `dsc replay`, if the run was recorded
 */
function report(
  { result, runs }: Simulation,
  run: string | undefined,
  lesson: Lesson,
  { solution, lang }: OptionsOf<'simulate'>,
  context: Context,
): string[] {
  const { paint, width, cwd, stdout } = context;
  if (result.verdict === 'pass') {
    const days = runs === 1 ? 'a bad day' : `${runs} bad days`;
    const title = `Every promise was kept through ${days}, in ${seconds(result.ms)}.`;
    return [
      paint.green.bold(title),
      ...section(`What happened with seed ${result.seed}`, result.results[0]!.facts, context),
    ];
  }
  return verifySummary(result, lesson, {
    paint,
    width,
    height: (stdout as NodeJS.WriteStream).rows || Infinity,
    shownPath: (path) => shownPath(cwd, path),
    command: commandLine('simulate', { session: String(lesson.number), solution, lang }),
    flags: { lang },
    sameRun: `--seed ${result.seed}`,
    own: false,
    whole: true,
    nodesRun: false,
    next: [],
    run,
    book: undefined,
  });
}
