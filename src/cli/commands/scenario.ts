import { resolve } from 'node:path';
import { readText } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { planScenario } from '../../on-call/plan-incident.ts';
import { playLive, playSimulated, usualPlan } from '../../session/play-scenario.ts';
import { findTarget } from '../../session/session-target.ts';
import { type Outcome, verdictOf } from '../../verify/outcome.ts';
import { outcomeWords } from '../../verify/report/wording.ts';
import type { Context } from '../context.ts';
import { playedLines } from '../on-call/played-lines.ts';
import { waiting } from '../output/notices.ts';
import { ProgressLine } from '../output/progress.ts';
import type { OptionsOf } from '../program/program.ts';
import { requireOwnNodes, warnAboutCode } from '../session/own-nodes.ts';
import { EXIT_CODES } from '../verify/present.ts';

/** Plays a scenario on the learner's own nodes, and shows the result of each step. */
export async function run(
  { file, live, seed = 1, json }: OptionsOf<'scenario'>,
  context: Context,
): Promise<ExitCode> {
  const target = await findTarget(context.cwd);
  const source = await readText(resolve(context.cwd, file));
  if (source === undefined) {
    throw new UserError(`There's no file called ${file}.`, {
      code: 'no-such-path',
      fix: 'Write one, with a step in each line: dsc scenario --help',
      exitCode: ExitCode.usage,
    });
  }
  const scenario = await (target.track.kind === 'on-call' ? planScenario : usualPlan)(target, source);
  const progress = await ProgressLine.create(context, json);
  const play = () => {
    progress.step(`playing ${file} ${live ? 'on your running nodes' : 'in virtual time'}`);
    return (live ? playLive : playSimulated)({ target, file, scenario, seed, signal: context.signal });
  };
  const nodes = live && (await requireOwnNodes(context));
  if (nodes) await warnAboutCode(nodes, context);
  const playing = withLock(target.workspace, 'scenario', play, waiting(context));
  const { played, outcome } = await playing.finally(() => progress.stop());
  const problems = played.flatMap(({ problem }) => problem ?? []);
  if (json) context.print(JSON.stringify({ steps: played, outcome }));
  else {
    context.print(...playedLines(played, context));
    const remarks = [...problems, ...endingOf(outcome)];
    if (live) remarks.push('Its faults are undone, except that killed nodes stay dead.');
    if (nodes && outcome.kind === 'broken') remarks.push(...nodes.stack.adviceOnData);
    if (remarks.length > 0) context.say('', ...remarks);
  }
  const verdict = verdictOf(outcome) ?? 'inconclusive';
  return EXIT_CODES[verdict === 'pass' && problems.length > 0 ? 'inconclusive' : verdict];
}

function endingOf(outcome: Outcome): string[] {
  if (outcome.kind === 'passed') return [];
  return outcome.kind === 'broken' && outcome.impact
    ? [`The impact: ${outcome.impact}.`]
    : outcomeWords(outcome);
}
