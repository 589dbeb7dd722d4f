import widthOf from 'fast-string-width';
import { loadLesson, parseSession } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { findFromScratch, findWorkspace } from '../../course/workspace/workspace.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode } from '../../machine/user-error.ts';
import type { Standing } from '../../verify/outcome.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { inline } from '../output/inline.ts';
import { notJudgedSection } from '../output/not-judged.ts';
import { paragraph } from '../output/paragraph.ts';
import { shownPath } from '../output/shown-path.ts';
import { markOf } from '../output/standing.ts';
import { renderTable } from '../output/table.ts';
import type { OptionsOf } from '../program/program.ts';
import { type CourseEntry, courseEntries, nextStep } from '../session/course-entries.ts';

/** `dsc list`: the sessions, and how far the learner has gotten; with a session, its chapters and checks. */
export async function run(options: OptionsOf<'list'>, context: Context): Promise<ExitCode> {
  const entries = await courseEntries(context.cwd);
  if (options.session !== undefined) return showSession(options, entries, context);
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

async function showSession(
  { session, json }: OptionsOf<'list'>,
  entries: readonly CourseEntry[],
  context: Context,
): Promise<ExitCode> {
  const lesson = await loadLesson(parseSession(session!));
  const entry = entries.find(({ number }) => number === lesson.number)!;
  const { chapterPages } = await import('../../book/pages/list-pages.ts');
  const chapters = await chapterPages(entry.chapters);
  if (json) {
    const checks = await checksOf(lesson.number, context.cwd);
    context.print(JSON.stringify({ ...entry, chapters, checks }, null, 2));
    return ExitCode.ok;
  }
  const { paint } = context;
  const { chapterLines } = await import('../output/chapter-lines.ts');
  context.print(
    paint.bold(`Session ${lesson.number}: ${lesson.title}`),
    '',
    paint.bold('Chapters'),
    ...(await chapterLines('book', entry.chapters, context)),
  );
  context.print('', ...(await renderChecks(lesson.number, context)));
  const next = entry.current
    ? await nextStep(entries, context)
    : [asTyped(`Next: dsc start session-${lesson.number}`)];
  context.print('', ...next);
  return ExitCode.ok;
}

/** A session's functions and checks, each with a mark for its last result. */
export async function renderChecks(session: number, context: Context): Promise<string[]> {
  const { paint, width } = context;
  const checks = await checksOf(session, context.cwd);
  const verified = checks.some(({ verdict, why }) => verdict !== null || why);
  const column = Math.max(...checks.map(({ id }) => id.length));
  const open = checks.flatMap(({ id, why }) => (why ? [{ id, why }] : []));
  return [
    `${paint.bold(checks[0]?.stage ? 'Stages' : 'Checks')} ${paint.dim(`(${verified ? 'in your last run' : 'not verified yet'})`)}`,
    ...checks.map(({ id, promise, verdict, stage }) => {
      const name = `${stage ? `${stage} `.padStart(3) : ''}${id.padEnd(column)}`;
      return paragraph(
        `  ${markOf(verdict ?? 'not-judged', context)} ${name}  `,
        inline(promise, paint),
        width,
      );
    }),
    ...notJudgedSection(open, context),
  ];
}

/** The functions and checks of a session, in order, each with its last result; null if there's none, and perhaps why. */
async function checksOf(
  session: number,
  cwd: string,
): Promise<{ id: string; promise: string; stage?: number; verdict: Standing | null; why?: string }[]> {
  const { loadSuite, promisesOf } = await import('../../verify/suite.ts');
  const { readResults } = await import('../../session/saved-results.ts');
  const workspace = await findWorkspace(cwd);
  const verdicts = (workspace && (await readResults(workspace))?.sessions[session]) || {};
  const progress = workspace ? await readProgress(workspace) : undefined;
  const all = promisesOf(await loadSuite(trackOf(progress), session, progress?.languages[0]));
  return all.map(({ id, promise, stage }) => {
    const saved = verdicts[id];
    const check = { id, promise, ...(stage && { stage: stage.number }) };
    if (typeof saved !== 'object') return { ...check, verdict: saved ?? null };
    // A stage that wasn't reached needs no reason, because stages always run in order.
    return { ...check, verdict: null, ...(!(stage && saved.reason === 'not-reached') && { why: saved.why }) };
  });
}
