import { formatLanguages, LANGUAGE_NAMES, LANGUAGES } from '../../course/lessons/languages.ts';
import type { Project } from '../../course/lessons/lesson.ts';
import { chapterNumbers, loadLessons } from '../../course/lessons/sessions.ts';
import { type Progress, readProgress } from '../../course/workspace/progress.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { findWorkspace, requireWorkspace } from '../../course/workspace/workspace.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { renderTable } from '../output/table.ts';

export interface CourseEntry {
  number: number;
  title: string;
  system: string;
  /** The numbers of its chapters in the book. */
  chapters: number[];
  state: 'open' | 'started' | 'passed';
  /** Whether it's the session that was started last. */
  current: boolean;
}

/** Every session, with the learner's progress if there's a workspace. */
export async function courseEntries(cwd: string): Promise<CourseEntry[]> {
  const workspace = await findWorkspace(cwd);
  const progress = workspace === undefined ? undefined : await readProgress(workspace);
  const lessons = await loadLessons();
  return lessons.map((lesson) => ({
    number: lesson.number,
    title: lesson.title,
    system: lesson.system,
    chapters: chapterNumbers(lesson),
    state: stateOf(lesson.number, progress),
    current: progress?.session === lesson.number,
  }));
}

/**
 * The session to start next: the first one after the current session that the learner hasn't passed, or if
 * there's none, the first one overall.
 * @param after the current session's number, or 0
 * @returns undefined if the learner has passed all others
 */
export function entryAfter(entries: readonly CourseEntry[], after: number): CourseEntry | undefined {
  const open = entries.filter(({ state, number }) => state !== 'passed' && number !== after);
  return open.find(({ number }) => number > after) ?? open[0];
}

/** The session that `dsc next` starts: the current one if its `dsc start` was interrupted, or else the one after it. */
export function nextEntry(entries: readonly CourseEntry[]): CourseEntry | undefined {
  const current = entries.find((entry) => entry.current);
  return current?.state === 'open' ? current : entryAfter(entries, current?.number ?? 0);
}

/** What to do next: continue the current session, start another one, or go beyond the course. */
export async function nextStep(
  entries: readonly CourseEntry[],
  context: Pick<Context, 'cwd' | 'paint'>,
): Promise<string[]> {
  const current = entries.find((entry) => entry.current);
  if (current && current.state !== 'passed') return [asTyped('Next: npx dsc')];
  const next = entryAfter(entries, current?.number ?? 0);
  return next ? [asTyped(`Next: dsc start session-${next.number}`)] : courseFinished(context);
}

/** After a guided system's last session, its project, and the command that begins it. Otherwise, undefined. */
export function offerProject({ lesson, track }: SessionTarget): (Project & { command: string }) | undefined {
  const { project, number } = lesson;
  if (track.kind !== 'guided' || project?.sessions.at(-1) !== number) return undefined;
  return { ...project, command: projectCommand(project) };
}

export function projectCommand({ sessions }: Pick<Project, 'sessions'>): string {
  return `dsc start session-${sessions[0]} --from-scratch`;
}

/** Congratulates a learner who has passed all sessions, and suggests what to do next. */
export async function courseFinished({ cwd, paint }: Pick<Context, 'cwd' | 'paint'>): Promise<string[]> {
  const workspace = await requireWorkspace(cwd);
  const progress = await readProgress(workspace);
  const hasBuiltItAll = trackOf(progress).kind === 'from-scratch';
  const rows = hasBuiltItAll
    ? []
    : [
        ['dsc simulate 10 --seeds 1000', 'your Raft on a thousand bad days'],
        ['dsc start session-8 --from-scratch', 'build all of Raft yourself'],
      ];
  const other = !hasBuiltItAll && LANGUAGES.find((language) => !progress.languages.includes(language));
  if (other) {
    rows.push([
      `dsc start session-1 --lang ${formatLanguages([other])}`,
      `the same course in ${LANGUAGE_NAMES[other]}`,
    ]);
  }
  rows.push(['dsc book further-reading', 'papers, courses, and real systems']);
  return [
    paint.green.bold("You've passed every session and finished the course."),
    'Where to go from here:',
    ...renderTable(rows.map(([command, what]) => [`  ${command}`, paint.dim(what)])),
  ];
}

function stateOf(session: number, progress: Progress | undefined): CourseEntry['state'] {
  const own = progress?.sessions[session];
  if (!own) return 'open';
  return own.passedAt ? 'passed' : 'started';
}
