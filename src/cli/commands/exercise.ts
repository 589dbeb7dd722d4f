import { stat } from 'node:fs/promises';
import { chapterNumbers, loadLessons } from '../../course/lessons/sessions.ts';
import { readProgress, updateProgress } from '../../course/workspace/progress.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { sleep } from '../../machine/wait.ts';
import { runFile, runIds } from '../../observe/recording/run-file.ts';
import { findTarget, requireStack, type SessionTarget } from '../../session/session-target.ts';
import type { Experiment, Finding } from '../../verify/experiments/experiment.ts';
import { LiveEvidence } from '../../verify/experiments/live-evidence.ts';
import { loadExperiments } from '../../verify/load-checks.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { paragraph } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';

/** With --watch, how often to poll the nodes, ms. */
const POLL_EVERY_MS = 1_000;

/**
 * `dsc exercise 6.6`: looks for the exercise's outcome in the cluster. Without a number, lists the exercises.
 */
export async function run(options: OptionsOf<'exercise'>, context: Context): Promise<ExitCode> {
  const target = await findTarget(context.cwd);
  if (options.number === undefined) {
    await list(target, options, context);
    return ExitCode.ok;
  }
  const experiment = await findExperiment(options.number, target);
  const finding = await observe(experiment, target, options, context);
  if (options.json) {
    const { exercise, outcome } = experiment;
    const holds = 'seen' in finding;
    context.print(JSON.stringify({ exercise, holds, ...(holds && { outcome }), ...finding }, null, 2));
  } else {
    context.print(...describe(experiment, finding, context));
  }
  if (!('seen' in finding)) return ExitCode.inconclusive;
  await updateProgress(target.workspace, (progress) => {
    progress.exercises = { [experiment.exercise]: new Date().toISOString(), ...progress.exercises };
  });
  return ExitCode.ok;
}

async function list(
  { workspace, lesson, track }: SessionTarget,
  { json }: OptionsOf<'exercise'>,
  context: Context,
): Promise<void> {
  const experiments = await loadExperiments(lesson.number);
  const { exercises } = await readProgress(workspace);
  if (json) {
    const rows = experiments.map(({ exercise, task }) => ({
      exercise,
      task,
      seenAt: exercises[exercise] ?? null,
    }));
    context.print(JSON.stringify({ session: lesson.number, exercises: rows }, null, 2));
    return;
  }
  const { paint, width } = context;
  context.print(paint.bold(`Session ${lesson.number}: break it and see`), '');
  for (const { exercise, task } of experiments) {
    const mark = exercises[exercise] ? paint.green('✔') : paint.dim('·');
    context.print(paragraph(`  ${mark} ${exercise.padEnd(5)} `, task, width));
  }
  if (track.work === 'program')
    context.say('', 'Some of these need your nodes to print a trace: dsc book every-node#trace');
  const next = experiments.find(({ exercise }) => !exercises[exercise]);
  if (!next) return context.say('', "You've done them all.");
  const [chapter] = next.exercise.split('.');
  context.say(
    '',
    `The book says how: dsc book ${chapter}#exercises`,
    `Then run: dsc exercise ${next.exercise}`,
  );
}

/**
 * Finds the experiment for an exercise's number, such as `6.6`.
 * @throws UserError if dsc can't check this exercise, or if it belongs to another session
 */
async function findExperiment(typed: string, { lesson }: SessionTarget): Promise<Experiment> {
  const own = await loadExperiments(lesson.number);
  const found = own.find(({ exercise }) => exercise === typed);
  if (found) return found;
  const chapter = Number.parseInt(typed, 10);
  const other = (await loadLessons()).find(
    (each) => each.number !== lesson.number && chapterNumbers(each).includes(chapter),
  );
  const isThere = other && (await loadExperiments(other.number)).some(({ exercise }) => exercise === typed);
  if (isThere) {
    throw new UserError(`Exercise ${typed} is part of session ${other.number}.`, {
      code: 'other-session',
      why: `You're in session ${lesson.number}.`,
      fix: `dsc start session-${other.number}`,
      exitCode: ExitCode.usage,
    });
  }
  throw new UserError(`dsc can't check exercise "${typed}".`, {
    code: 'no-such-exercise',
    why: `In session ${lesson.number}, it can check ${own.map(({ exercise }) => exercise).join(', ')}.`,
    fix: 'dsc exercise',
    exitCode: ExitCode.usage,
  });
}

/**
 * Looks for the outcome once. With --watch, keeps looking until it's there, and says what's still missing.
 */
async function observe(
  experiment: Experiment,
  { workspace }: SessionTarget,
  { watch, json }: OptionsOf<'exercise'>,
  context: Context,
): Promise<Finding> {
  const { signal } = context;
  let shown = '';
  for (;;) {
    const { stack } = await requireStack(context.cwd);
    const since = await lastVerifiedAt(workspace);
    const finding = await experiment.observe(await LiveEvidence.of(stack, since, signal));
    if (!watch || 'seen' in finding) return finding;
    const text = describe(experiment, finding, context).join('\n');
    if (!json && text !== shown) context.print(text, '');
    shown = text;
    await sleep(POLL_EVERY_MS, signal);
    signal.throwIfAborted();
  }
}

/**
 * When the last `dsc verify` ended, in epoch ms. Earlier faults might be its own rather than the learner's.
 */
async function lastVerifiedAt(workspace: string): Promise<number> {
  const [newest] = await runIds(workspace);
  if (newest === undefined) return 0;
  return (await stat(runFile(workspace, newest))).mtimeMs;
}

function describe({ exercise, task, outcome }: Experiment, finding: Finding, context: Context): string[] {
  const { paint, width } = context;
  const line = (lead: string, text: string) => paragraph(lead, text, width);
  if ('seen' in finding) {
    return [
      line(`${paint.green('✔')} ${exercise}  `, outcome),
      ...finding.seen.map((fact) => line('    ', fact)),
    ];
  }
  return [
    line(`${paint.yellow('?')} ${exercise}  `, task),
    line('    So far: ', finding.missing),
    line('    Next: ', finding.next),
    ...(finding.command ? [`    ${asTyped(finding.command)}`] : []),
  ];
}
