import widthOf from 'fast-string-width';
import { findFromScratch, findWorkspace } from '../../course/workspace/workspace.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { paragraph } from '../output/paragraph.ts';
import { shownPath } from '../output/shown-path.ts';
import { renderTable } from '../output/table.ts';
import type { OptionsOf } from '../program/program.ts';
import { type CourseEntry, courseEntries, nextStep } from '../session/course-entries.ts';

/** `dsc list`: the sessions, and how far the learner has gotten; with a session, its chapters and checks. */
export async function run(options: OptionsOf<'list'>, context: Context): Promise<ExitCode> {
  const entries = await courseEntries(context.cwd);
  if (options.session !== undefined) {
    const { showSession } = await import('../session/session-details.ts');
    return showSession(options.session, options, entries, context);
  }
  if (options.json) context.print(JSON.stringify({ sessions: entries }, null, 2));
  else
    context.print(
      ...(await trackLines(context)),
      ...renderEntries(entries, context),
      '',
      ...(await nextStep(entries, context)),
    );
  return ExitCode.ok;
}

/** If there's a from-scratch folder, says which of the two the list is about. */
async function trackLines({ cwd, paint }: Context): Promise<string[]> {
  const here = await findWorkspace(cwd);
  const own = await findFromScratch(cwd);
  if (!own) return [];
  const where = `(${here === own ? own : `from scratch: cd ${shellWord(shownPath(cwd, own))}`})`;
  return [`${paint.bold(here === own ? 'From scratch' : 'Guided')} ${paint.dim(where)}`];
}

/** One line for each session. In a narrow terminal, each has only its mark, number, and title, which wraps. */
export function renderEntries(entries: readonly CourseEntry[], { paint, width }: Context): string[] {
  const marks = { open: ' ', started: paint.yellow('▸'), passed: paint.green('✔') };
  const words = { open: '', started: 'started', passed: 'passed' };
  const rows = entries.map((entry) => [
    ` ${marks[entry.state]}`,
    String(entry.number).padStart(2),
    entry.title,
    paint.dim(chaptersOf(entry)),
    paint.dim(words[entry.state]),
  ]);
  const table = renderTable(rows);
  if (table.every((line) => widthOf(line) <= width)) return table;
  return rows.map(([mark, number, title]) => paragraph(`${mark}  ${number}  `, title!, width));
}

/** `ch. 11-13` */
function chaptersOf({ chapters }: CourseEntry): string {
  const first = chapters[0];
  const last = chapters.at(-1);
  if (first === undefined) return '';
  return first === last ? `ch. ${first}` : `ch. ${first}-${last}`;
}
