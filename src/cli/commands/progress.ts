import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { type Progress, readProgress } from '../../course/workspace/progress.ts';
import type { SessionProgress } from '../../course/workspace/progress-log.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { requireWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { readResults } from '../../session/saved-results.ts';
import type { Context } from '../context.ts';
import { cut } from '../output/cut.ts';
import { renderTable } from '../output/table.ts';
import type { OptionsOf } from '../program/program.ts';

/** The width of the table without the titles, and the minimum width of the titles. */
const OTHER_COLUMNS = 62;
const LEAST_TITLE = 16;

/** `dsc progress`: what was started, verified, and passed, for the learner and for a teacher's tools. */
export async function run(options: OptionsOf<'progress'>, context: Context): Promise<ExitCode> {
  const workspace = await requireWorkspace(context.cwd);
  const progress = await readProgress(workspace);
  const { runs = {} } = (await readResults(workspace)) ?? {};
  for (const [session, own] of Object.entries(progress.sessions)) own.runs += runs[session] ?? 0;
  const lessons = await loadLessons();
  if (options.json) {
    const rows = lessons.map(({ number, title }) => ({
      session: number,
      title,
      ...progress.sessions[number],
    }));
    const { languages, fromScratch = false, session, quizzes } = progress;
    context.print(
      JSON.stringify({ workspace, fromScratch, languages, session, sessions: rows, quizzes }, null, 2),
    );
    return ExitCode.ok;
  }
  const started: string[][] = [];
  for (const lesson of lessons) {
    const own = progress.sessions[lesson.number];
    if (!own) continue;
    const title = cut(lesson.title, Math.max(LEAST_TITLE, context.width - OTHER_COLUMNS));
    started.push([...row(lesson.number, title, own), quizOf(lesson, progress)]);
  }
  const passed = lessons.filter(({ number }) => progress.sessions[number]?.passedAt).length;
  if (started.length > 0) {
    context.print(
      ...renderTable([['', 'session', 'started', 'passed', 'in', 'runs', 'hints', 'quiz'], ...started]),
      '',
    );
  }
  const sessions = `sessions ${trackOf(progress).label}`.trimEnd();
  context.print(`You've passed ${passed} of ${lessons.length} ${sessions}.`);
  return ExitCode.ok;
}

function row(session: number, title: string, own: SessionProgress): string[] {
  const hints = Object.values(own.hints).reduce<number>((sum, given) => sum + given, 0);
  return [
    String(session).padStart(2),
    title,
    day(own.startedAt),
    own.passedAt ? day(own.passedAt) : '-',
    own.passedIn?.join(' and ') ?? '-',
    String(own.runs),
    String(hints),
  ];
}

/** The best results in the quizzes of the session's chapters, added up. */
function quizOf({ chapters }: Lesson, { quizzes }: Progress): string {
  const scores = chapters.flatMap((page) => quizzes[page.replace(/^.*\/|\.md$/g, '')] ?? []);
  if (scores.length === 0) return '-';
  const sum = (values: number[]) => values.reduce((total, each) => total + each, 0);
  return `${sum(scores.map(({ right }) => right))} of ${sum(scores.map((score) => score.of))}`;
}

function day(iso: string): string {
  return iso.slice(0, 10);
}
