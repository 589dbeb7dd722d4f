import { readProgress, sessionProgress, updateProgress } from '../../course/workspace/progress.ts';
import { requireWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Property } from '../../verify/check.ts';
import { helpWith } from '../../verify/report/help.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { readCommand } from '../output/read-command.ts';
import type { OptionsOf } from '../program/program.ts';
import { findCheck } from '../verify/find-check.ts';
import { readResults } from '../verify/saved-results.ts';

/**
 * `dsc hint`: gives a nudge, and the second time, says where to look. If the check has just failed, its report has
 * already given the nudge.
 */
export async function run(options: OptionsOf<'hint'>, context: Context): Promise<ExitCode> {
  const workspace = await requireWorkspace(context.cwd);
  const wanted = options.check
    ? { session: (await readProgress(workspace)).session, id: options.check }
    : await firstFailing(workspace);
  if (!wanted) {
    context.say('No check failed in your last run.', 'Next: dsc solution --diff');
    return ExitCode.ok;
  }
  const progress = await readProgress(workspace);
  const { session, check } = await findCheck(wanted.id, wanted.session, progress.languages[0]);
  const results = await readResults(workspace);
  const failed = (results?.session === session && results.hints) || {};
  const before = sessionProgress(progress, session).hints[check.id];
  const given = before === undefined && !failed[check.id] ? 1 : 2;
  const hints = failed[check.id] ?? helpWith(check, undefined, progress.languages);
  context.print(...renderHint({ ...check, hints }, given, context));
  await updateProgress(workspace, (progress) => {
    sessionProgress(progress, session).hints[check.id] = given;
  });
  return ExitCode.ok;
}

async function firstFailing(workspace: string): Promise<{ session: number; id: string } | undefined> {
  const results = await readResults(workspace);
  if (results) {
    const { session, sessions } = results;
    const failed = Object.entries(sessions[session] ?? {}).find(([, verdict]) => verdict === 'fail');
    const id = failed?.[0] ?? results.toWrite;
    return id === undefined ? undefined : { session, id };
  }
  throw new UserError("You haven't run dsc verify here yet.", {
    code: 'not-verified',
    why: 'A hint is about the first check that failed in the last run.',
    fix: 'dsc verify, or name a check: dsc hint <check>',
    exitCode: ExitCode.usage,
  });
}

function renderHint(check: Property, given: 1 | 2, context: Context): string[] {
  const { paint, width } = context;
  const [nudge, place] = check.hints;
  const lines = [
    paint.bold(paragraph('', inline(check.promise, paint), width)),
    '',
    paragraph('  ', inline(nudge, paint), width),
  ];
  if (given === 2)
    lines.push(
      paragraph('  ', inline(place, paint), width),
      '',
      paragraph('', `Read: ${readCommand(check.chapter)}`, width),
    );
  else lines.push('', paint.dim(paragraph('', `Where to look: dsc hint ${check.id}`, width)));
  return lines;
}
