import { requireWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { ClusterEvent } from '../../observe/model/events.ts';
import { placeOfRun } from '../../observe/model/replay.ts';
import {
  checkResults,
  chosenCheck,
  eventsOfCheck,
  listRuns,
  newestFailed,
  readRun,
} from '../../observe/recording/runs.ts';
import { causeOf, type Outcome, statusOf } from '../../verify/outcome.ts';
import { evidenceOf, outcomeWords, STATUSES } from '../../verify/report/wording.ts';
import type { CheckResult } from '../../verify/result.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { block, row, section } from '../output/rows.ts';
import { renderTable } from '../output/table.ts';
import type { OptionsOf } from '../program/program.ts';
import { unusedOption } from '../program/unused-option.ts';
import { startFailures } from '../session/start-failures.ts';
import { ReplayScreen } from '../top/replay-screen.ts';
import { fittedTimeline, historyBlock } from '../verify/broken-property.ts';
import { plainPage } from '../verify/verdict-text.ts';
import { wrongFunction } from '../verify/wrong-function.ts';

/** `dsc replay`: shows a check from a recorded run, step by step in a terminal and all at once elsewhere. */
export async function run(options: OptionsOf<'replay'>, context: Context): Promise<ExitCode> {
  if (options.list && options.run) throw unusedOption(options.run, '--list shows all runs.');
  const workspace = await requireWorkspace(context.cwd);
  if (options.list) return list(workspace, options, context);
  const { id, events } = await findRun(workspace, options);
  const check = chosenCheck(events, options.check);
  if (!check) throw nothingToReplay(id, events, options.check);
  const outcome = causeOf(check.outcome);
  if (options.json) {
    context.print(JSON.stringify({ run: id, check }));
  } else if (context.isTTY && outcome.kind === 'broken' && outcome.timeline.rows.length > 0) {
    await new ReplayScreen(id, { ...check, outcome }, eventsOfCheck(events, check.id), context).run();
  } else {
    context.print(...replayLines(`run ${id} · ${placeOfRun(events)}`, check, context));
  }
  return ExitCode.ok;
}

/** The named run, or the latest one in which a check didn't pass. */
async function findRun(
  workspace: string,
  { run: wanted, check }: OptionsOf<'replay'>,
): Promise<{ id: string; events: ClusterEvent[] }> {
  if (wanted === undefined) {
    const newest = await newestFailed(workspace, check);
    if (newest) return newest;
  } else {
    const events = await readRun(workspace, wanted);
    if (events) return { id: wanted, events };
  }
  throw new UserError(
    wanted === undefined ? "You haven't run dsc verify here yet." : `There's no run called ${wanted}.`,
    {
      code: 'no-run',
      why: 'dsc keeps the last twenty runs of dsc verify, in .dsc/runs.',
      fix: wanted === undefined ? 'dsc verify' : 'dsc replay --list',
      exitCode: ExitCode.usage,
    },
  );
}

function nothingToReplay(id: string, events: readonly ClusterEvent[], check: string | undefined): UserError {
  const known = checkResults(events).map((result) => result.id);
  if (check !== undefined) {
    return new UserError(`Run ${id} has no check called ${check}.`, {
      code: 'unknown-check',
      why: known.length > 0 ? `It has ${known.join(', ')}.` : 'None of its checks has a result.',
      fix: 'dsc replay --list',
      exitCode: ExitCode.usage,
    });
  }
  return new UserError("There's nothing to replay.", {
    code: 'nothing-to-replay',
    why: known.length > 0 ? `No check in run ${id} failed.` : `No check in run ${id} has a result.`,
    fix: 'dsc replay --list',
    exitCode: ExitCode.usage,
  });
}

async function list(workspace: string, options: OptionsOf<'replay'>, context: Context): Promise<ExitCode> {
  const runs = await listRuns(workspace);
  if (options.json) {
    context.print(JSON.stringify({ runs }));
    return ExitCode.ok;
  }
  if (runs.length === 0) context.say("You haven't run dsc verify here yet.");
  const rows = runs.map(({ id, session, verdict, failed, impactOf }) => [
    id,
    `session ${session}`,
    verdict ?? 'not finished',
    impactOf ? `what your ${impactOf} does to a cluster` : failed.join(', '),
  ]);
  context.print(...renderTable(rows));
  return ExitCode.ok;
}

/**
 * What `dsc verify` printed about this check.
 * @param run a line that says which run it was
 */
function replayLines(run: string, check: CheckResult, context: Context): string[] {
  const { paint, width } = context;
  const title = paragraph(`${STATUSES[statusOf(check.outcome)].mark} `, inline(check.property, paint), width);
  return [paint.bold(title), paint.dim(run), '', ...outcomeLines(check.outcome, context)];
}

function outcomeLines(outcome: Outcome, context: Context): string[] {
  const { width } = context;
  const inWords = outcomeWords(outcome).map((text) => paragraph('  ', text, width));
  const evidence = section('Evidence', evidenceOf(outcome), context);
  switch (outcome.kind) {
    case 'passed':
      return [
        "This check passed. dsc only records what happened to the nodes if a check doesn't pass.",
        ...inWords,
      ];
    case 'to-write':
    case 'not-judged':
      return inWords;
    case 'to-build':
      return outcomeLines(outcome.cause, context);
    case 'not-started':
      return startFailures(outcome.nodes, plainPage(context));
    case 'wrong-function':
      return wrongFunction(outcome, [], Infinity, context);
    case 'broken':
      return [
        row('Expected', outcome.expected, context),
        row('Seen', outcome.seen, context),
        ...historyBlock(outcome, context),
        ...evidence,
        ...block('Timeline', fittedTimeline(outcome.timeline, Infinity, context), context),
        ...block('The nodes printed', outcome.output, context),
      ];
    case 'inconclusive':
      return [row('Why', outcome.why, context), row('Next', outcome.next, context)];
  }
}
