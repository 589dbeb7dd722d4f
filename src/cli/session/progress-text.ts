/** How `dsc list` shows the sessions and projects, and what the learner has done in them. */
import widthOf from 'fast-string-width';
import { FINALE } from '../../course/incidents/incidents.ts';
import type { Score } from '../../course/lessons/quiz.ts';
import type { SessionProgress } from '../../course/workspace/progress-log.ts';
import { asTyped } from '../output/as-typed.ts';
import { cut } from '../output/cut.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';
import { row } from '../output/rows.ts';
import { renderTable } from '../output/table.ts';
import { type CourseEntry, projectCommand } from './course-entries.ts';
import { countHints, type SessionReport } from './course-report.ts';
import type { ProjectProgress } from './project-progress.ts';

/** The columns after a session's title, by their headings. */
const COLUMNS = {
  started: ({ startedAt }) => startedAt && day(startedAt),
  passed: ({ startedAt, passedAt }) => (passedAt ? day(passedAt) : startedAt && 'not yet'),
  in: ({ passedIn }) => passedIn?.join(' and '),
  runs: ({ runs }) => runs?.toString(),
  hints: (session) => (hasBegun(session) ? String(countHints(session, ...session.incidents)) : undefined),
  quiz: ({ quiz }) => quiz && scoreText(quiz),
  book: chaptersOf,
} satisfies Record<string, (session: SessionReport) => string | undefined>;

type Column = keyof typeof COLUMNS;

/** If the table is too wide, its columns are left out in this order. `dsc list <session>` has them all. */
const LEFT_OUT_FIRST: readonly Column[] = ['book', 'started', 'in', 'runs', 'hints', 'quiz', 'passed'];

/** Titles are cut to make room for columns, but not below this width, which most of them fit in. */
const LEAST_TITLE = 25;

/** One line for each session. In a narrow terminal, each has only its mark, number, and title, which wraps. */
export function renderEntries(entries: readonly CourseEntry[], { paint, width }: Page): string[] {
  const words = { open: '', started: 'started', passed: 'passed' };
  const rows = entries.map((entry) => [
    labelOf(entry, paint),
    entry.title,
    paint.dim(chaptersOf(entry)),
    paint.dim(words[entry.state]),
  ]);
  const table = renderTable(rows);
  if (widest(table) <= width) return table;
  return rows.map(([label, title]) => paragraph(`${label}  `, title!, width));
}

/** Like `renderEntries`, but adds as many progress columns as fit, if there's any progress to show. */
export function renderProgressTable(sessions: readonly SessionReport[], page: Page): string[] {
  if (!sessions.some((session) => hasBegun(session) || session.quiz)) return renderEntries(sessions, page);
  const longestTitle = widest(sessions.map(({ title }) => title));
  let columns = (Object.keys(COLUMNS) as Column[]).filter((column) => sessions.some(COLUMNS[column]));
  for (const next of LEFT_OUT_FIRST) {
    const tooMuch = widest(tableOf(sessions, columns, longestTitle, page)) - page.width;
    const titleWidth = longestTitle - tooMuch;
    if (titleWidth >= LEAST_TITLE) return tableOf(sessions, columns, titleWidth, page);
    columns = columns.filter((column) => column !== next);
  }
  return renderEntries(sessions, page);
}

/** One paragraph with the names for `dsc verify`. Empty unless the sessions are the guided ones. */
export function renderExtensions(sessions: readonly SessionReport[], { paint, width }: Page): string[] {
  const names = sessions.flatMap(({ extension, extendedAt, number }) =>
    extension ? unbroken(`${extension.id} (${extendedAt ? paint.green('passed') : `after ${number}`})`) : [],
  );
  return names.length === 0 ? [] : [paragraph(`${paint.bold('Extend it')}  `, names.join(' · '), width)];
}

/** A heading, and for each project, how far it has come or how to begin it. A narrow terminal gets one paragraph. */
export function renderProjects(projects: readonly ProjectProgress[], { paint, width }: Page): string[] {
  const rows = projects.map(({ title, sessions, state, stages }) => [
    ` ${markOfState(state, paint)}`,
    title,
    stages
      ? `${stages.passed} of ${stages.of} stages passed`
      : paint.dim(asTyped(projectCommand({ sessions }))),
  ]);
  const table = renderTable(rows);
  if (widest(table) <= width) return [paint.bold('Projects'), ...table];
  const names = projects.map(({ title, stages }) =>
    stages ? `${title} (${stages.passed} of ${stages.of})` : title,
  );
  return [paragraph('', `Projects: ${names.join(' · ')}`, width)];
}

/** A row each for the session, its quizzes, and its incidents, if the learner has started them. */
export function renderSessionProgress(session: SessionReport, page: Page): string[] {
  const { quiz, incidents } = session;
  const rows: string[] = [];
  if (session.startedAt) rows.push(row('Session', progressText(session), page));
  if (quiz) rows.push(row('Quiz', scoreText(quiz), page));
  for (const incident of incidents) {
    rows.push(row(incident.id === FINALE ? 'Finale' : 'On call', progressText(incident), page));
  }
  return rows.length === 0 ? [] : [page.paint.bold('Progress'), ...rows];
}

/** `started 2026-12-17, passed 2026-12-18 in ts, 4 runs, 1 hint` */
export function progressText(progress: Partial<SessionProgress>): string {
  const { startedAt, passedAt, passedIn, runs = 0 } = progress;
  const hints = countHints(progress);
  const languages = passedIn ? ` in ${passedIn.join(' and ')}` : '';
  const parts = [
    startedAt && `started ${day(startedAt)}`,
    passedAt && `passed ${day(passedAt)}${languages}`,
    runs === 1 ? '1 run' : `${runs} runs`,
    hints === 1 ? '1 hint' : `${hints} hints`,
  ];
  return parts.filter(Boolean).join(', ');
}

function tableOf(
  sessions: readonly SessionReport[],
  columns: readonly Column[],
  titleWidth: number,
  { paint }: Page,
): string[] {
  const headings = ['', 'session', ...columns].map((heading) => paint.dim(heading));
  const rows = sessions.map((session) => [
    labelOf(session, paint),
    cut(session.title, titleWidth),
    ...columns.map((column) => COLUMNS[column](session) ?? ''),
  ]);
  return renderTable([headings, ...rows]);
}

/** Whether the learner has started the session or its incident. */
function hasBegun({ startedAt, incidents }: SessionReport): boolean {
  return startedAt !== undefined || incidents.length > 0;
}

/** The session's mark and number, with a pointer if it's the current one. */
function labelOf({ state, number, current }: CourseEntry, paint: Page['paint']): string {
  return `${current ? '▸' : ' '}${markOfState(state, paint)}  ${String(number).padStart(2)}`;
}

function markOfState(state: CourseEntry['state'], paint: Page['paint']): string {
  return { open: ' ', started: paint.yellow('·'), passed: paint.green('✔') }[state];
}

/** `ch. 11-13` */
function chaptersOf({ chapters }: CourseEntry): string {
  const first = chapters[0];
  const last = chapters.at(-1);
  if (first === undefined) return '';
  return first === last ? `ch. ${first}` : `ch. ${first}-${last}`;
}

function scoreText({ right, of }: Score): string {
  return `${right} of ${of}`;
}

function day(iso: string): string {
  return iso.slice(0, 10);
}

function widest(lines: readonly string[]): number {
  return Math.max(...lines.map((line) => widthOf(line)));
}
