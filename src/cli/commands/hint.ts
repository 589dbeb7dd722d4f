import { deriveTree } from '../../course/derive/derive-tree.ts';
import { dedent, findFunction } from '../../course/derive/our-versions.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import { readProgress, sessionProgress, updateProgress } from '../../course/workspace/progress.ts';
import { requireWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Property } from '../../verify/check.ts';
import type { FunctionCheck } from '../../verify/functions/function-check.ts';
import { helpWith } from '../../verify/report/help.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { paragraph, unbroken } from '../output/paragraph.ts';
import { readCommand } from '../output/read-command.ts';
import type { OptionsOf } from '../program/program.ts';
import { findCheck } from '../verify/find-check.ts';
import { readResults } from '../verify/saved-results.ts';

/**
 * `dsc hint`: gives a nudge, and the second time, says where to look. If the check has just failed, its report has
 * already given the nudge. For a function, the last hint is our version of it, which takes `--solution`.
 */
export async function run(options: OptionsOf<'hint'>, context: Context): Promise<ExitCode> {
  const workspace = await requireWorkspace(context.cwd);
  const wanted = options.check
    ? { session: await sessionMeant(workspace, options.check), id: options.check }
    : await firstFailing(workspace);
  if (!wanted) {
    context.say('No check failed in your last run.', 'Next: dsc solution --diff');
    return ExitCode.ok;
  }
  const progress = await readProgress(workspace);
  const { session, check } = await findCheck(wanted.id, wanted.session, progress.languages[0]);
  if (options.solution) {
    context.print(...(await renderSolution(check, session, progress.languages, context)));
    return ExitCode.ok;
  }
  const results = await readResults(workspace);
  const shown =
    results?.session === session ? (results.hints?.[wanted.id] ?? results.hints?.[check.id]) : undefined;
  const before = sessionProgress(progress, session).hints[check.id];
  const given = before === undefined && !shown ? 1 : 2;
  const hints = shown ?? helpWith(check, undefined, progress.languages);
  context.print(...renderHint({ ...check, hints }, given, context));
  await updateProgress(workspace, (progress) => {
    sessionProgress(progress, session).hints[check.id] = given;
  });
  return ExitCode.ok;
}

/** Sessions have checks with the same name. A report's `dsc hint bad-day` is about the session that was verified. */
async function sessionMeant(workspace: string, id: string): Promise<number> {
  const results = await readResults(workspace);
  const hasFailed = results?.sessions[results.session]?.[id] === 'fail';
  return hasFailed ? results.session : (await readProgress(workspace)).session;
}

async function firstFailing(workspace: string): Promise<{ session: number; id: string } | undefined> {
  const results = await readResults(workspace);
  if (results) {
    const { session, sessions, latest } = results;
    if (latest) return { session, id: latest };
    const failed = Object.entries(sessions[session] ?? {}).find(([, verdict]) => verdict === 'fail');
    return failed && { session, id: failed[0] };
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
      ...(isFunction(check)
        ? [
            paragraph(
              '',
              `Still stuck? See our version: ${unbroken(`dsc hint ${check.id} --solution`)}`,
              width,
            ),
          ]
        : []),
    );
  else lines.push('', paint.dim(paragraph('', `Where to look: dsc hint ${check.id}`, width)));
  return lines;
}

const isFunction = (check: Property): check is FunctionCheck => 'scenarios' in check;

/** @throws UserError if the check isn't a function */
async function renderSolution(
  check: Property,
  session: number,
  languages: readonly Language[],
  { paint, width }: Context,
): Promise<string[]> {
  if (!isFunction(check))
    throw new UserError(`${check.id} checks whole nodes, so there's no single function to show.`, {
      code: 'not-a-function',
      fix: `To compare all of your code with ours: dsc solution ${session} --diff`,
      exitCode: ExitCode.usage,
    });
  const { highlight } = await import('../output/highlight.ts');
  const lines: string[] = [];
  for (const language of new Set(languages)) {
    const { name, text } = findFunction(
      await deriveTree(language, { session, kind: 'snapshot' }),
      check,
      language,
    )!;
    const title = `Our version of ${name}, from ${language}/${exerciseFile(check.file, language)}`;
    lines.push(paint.bold(paragraph('', title, width)), '', highlight(dedent(text), language, paint), '');
  }
  return [
    ...lines,
    paragraph('', "Your file hasn't changed. Compare the two, and then run dsc verify.", width),
  ];
}
