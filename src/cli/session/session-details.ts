import { chapterPages } from '../../book/pages/list-pages.ts';
import { loadTasks } from '../../course/derive/tasks.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLesson, parseSession } from '../../course/lessons/sessions.ts';
import { programKind } from '../../course/workspace/programs.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { sessionLanguages } from '../../course/workspace/session-languages.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { type Results, readResults } from '../../session/saved-results.ts';
import type { Stage } from '../../verify/check.ts';
import { sameName } from '../../verify/functions/names.ts';
import { loadExtensionStages } from '../../verify/load-checks.ts';
import type { CheckStatus } from '../../verify/outcome.ts';
import { allChecksOf, loadSuite } from '../../verify/suite.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { chapterLines } from '../output/chapter-lines.ts';
import { inline } from '../output/inline.ts';
import { notJudgedSection } from '../output/not-judged.ts';
import { paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';
import { markOf } from '../output/status-mark.ts';
import type { OptionsOf } from '../program/program.ts';
import { nextStep } from './course-entries.ts';
import type { SessionReport } from './course-report.ts';
import { renderSessionProgress } from './progress-text.ts';

/** Prints a session's chapters and checks, and what the learner has done in it. */
export async function showSession(
  session: string,
  { json }: OptionsOf<'list'>,
  entries: readonly SessionReport[],
  context: Context,
): Promise<ExitCode> {
  const lesson = await loadLesson(parseSession(session));
  const entry = entries.find(({ number }) => number === lesson.number)!;
  if (json) {
    const chapters = await chapterPages(entry.chapters);
    const checks = await checksOf(lesson.number, context.cwd);
    context.print(JSON.stringify({ ...entry, chapters, checks }, null, 2));
    return ExitCode.ok;
  }
  const { paint } = context;
  context.print(
    paint.bold(`Session ${lesson.number}: ${lesson.title}`),
    '',
    paint.bold('Chapters'),
    ...(await chapterLines('book', entry.chapters, context)),
  );
  context.print('', ...(await renderChecks(lesson.number, context)));
  if (entry.extension)
    context.print(
      '',
      ...(await renderExtension(lesson, context)),
      asTyped(`  To try it: dsc verify ${entry.extension.id}`),
    );
  const next = entry.current
    ? await nextStep(entries, context)
    : [asTyped(`Next: dsc start session-${lesson.number}`)];
  context.print('', ...stacked(renderSessionProgress(entry, context), next));
  return ExitCode.ok;
}

/** An extension's stages, each with a mark for its last result. */
export async function renderExtension(lesson: Lesson, context: Context): Promise<string[]> {
  const { paint, width } = context;
  const { title } = lesson.extension!;
  const workspace = await findWorkspace(context.cwd);
  const verdicts = await verdictsIn(lesson.number, workspace);
  const extendedAt = workspace && (await readProgress(workspace)).sessions[lesson.number]?.extendedAt;
  const stages = await loadExtensionStages(lesson);
  const isBegun = stages.some((stage) => verdicts[stage.id] === 'pass' || verdicts[stage.id] === 'fail');
  const untilPassed = isBegun ? 'not passed yet' : 'not begun';
  const status = extendedAt ? 'passed' : untilPassed;
  const rows = stages.map((stage) => {
    const saved = verdicts[stage.id];
    const mark = markOf(typeof saved === 'string' ? saved : 'not-judged', context);
    return paragraph(`  ${mark} ${stage.id}  `, inline(stage.property, paint), width);
  });
  return [`${paint.bold(`Extend it: ${title}`)} ${paint.dim(`(${status})`)}`, ...rows];
}

async function verdictsIn(
  session: number,
  workspace: string | undefined,
): Promise<Results['sessions'][string]> {
  return (workspace && (await readResults(workspace))?.sessions[session]) || {};
}

/** A session's functions and checks, each with a mark for its last result. */
export async function renderChecks(session: number, context: Context): Promise<string[]> {
  const { paint, width } = context;
  const all = await checksOf(session, context.cwd);
  const checks = all.filter(({ fromSession }) => !fromSession);
  const verified = all.some(({ verdict, why }) => verdict !== null || why);
  const column = Math.max(...checks.map(({ id }) => id.length));
  const open = all.flatMap(({ id, why }) => (why ? [{ id, why }] : []));
  const title = checks[0]?.stage ? 'Stages' : 'Checks';
  const status = verified ? '(in your last run)' : '(not verified yet)';
  const heading = `${paint.bold(title)} ${paint.dim(status)}`;
  const rows = checks.map(({ id, property, verdict, stage }) => {
    const mark = markOf(verdict ?? 'not-judged', context);
    const number = stage ? `${stage} `.padStart(3) : '';
    const label = `  ${mark} ${number}${id.padEnd(column)}  `;
    return paragraph(label, inline(property, paint), width);
  });
  const repeated = [...Map.groupBy(all.slice(checks.length), ({ fromSession }) => fromSession)];
  const groups = repeated.map(([earlier, stages]) => {
    const title = `The stages of session ${earlier}, again`;
    const failed = stages.find(({ verdict }) => verdict === 'fail');
    if (failed) return paragraph(`  ${markOf('fail', context)} `, `${title}: ${failed.id} fails`, width);
    const isPassed = stages.every(({ verdict }) => verdict === 'pass');
    return paragraph(`  ${markOf(isPassed ? 'pass' : 'not-judged', context)} `, title, width);
  });
  return [heading, ...rows, ...groups, ...notJudgedSection(open, context)];
}

export interface ListedCheck extends Pick<Stage, 'fromSession'> {
  id: string;
  property: string;
  stage?: number;
  /** The last result, or null if there's none. In that case, `why` can give the reason. */
  verdict: CheckStatus | null;
  why?: string;
}

/** A session's functions and checks, in the order that dsc asks for them. */
async function checksOf(session: number, cwd: string): Promise<ListedCheck[]> {
  const lesson = await loadLesson(session);
  const workspace = await findWorkspace(cwd);
  const verdicts = await verdictsIn(session, workspace);
  const progress = workspace ? await readProgress(workspace) : undefined;
  const languages = workspace && progress ? await sessionLanguages(workspace, lesson, progress) : [];
  const suite = await loadSuite(
    trackOf(progress),
    session,
    languages[0],
    workspace ? programKind(workspace, lesson) : 'empty',
  );
  const tasks = suite.functions.length > 0 ? await loadTasks([lesson]) : [];
  const asked = tasks.flatMap(({ name }) => suite.functions.filter(({ id }) => sameName(id, name)));
  const all = [...new Set([...asked, ...allChecksOf(suite)])];
  return all.map(({ id, property, stage }) => {
    const saved = verdicts[id];
    const { fromSession } = stage ?? {};
    const check = {
      id,
      property,
      ...(stage && { stage: stage.number }),
      ...(fromSession && { fromSession }),
    };
    if (typeof saved !== 'object') return { ...check, verdict: saved ?? null };
    // A stage that wasn't reached needs no reason, because stages always run in order.
    if (stage && saved.reason === 'not-reached') return { ...check, verdict: null };
    return { ...check, verdict: null, why: saved.why };
  });
}
