import { relative } from 'node:path';
import {
  formatLanguages,
  isCourseLanguage,
  LANGUAGE_NAMES,
  LANGUAGES,
} from '../../course/lessons/languages.ts';
import type { Extension, Lesson, Project } from '../../course/lessons/lesson.ts';
import { chapterNumbers, loadLessons } from '../../course/lessons/sessions.ts';
import { type ProgramKind, programKind, programLanguage } from '../../course/workspace/programs.ts';
import { type Progress, readProgress } from '../../course/workspace/progress.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { courseFolderOf, findWorkspace, requireWorkspace } from '../../course/workspace/workspace.ts';
import { shellWord } from '../../machine/shell-word.ts';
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
  /** Only in the guided course. */
  extension?: Extension;
  /** Only from scratch: the kind of its program, or of the one that `dsc start` would begin. */
  program?: { kind: ProgramKind; isNew: boolean };
}

/** Every session, with the learner's progress if there's a workspace. */
export async function courseEntries(cwd: string): Promise<CourseEntry[]> {
  const workspace = await findWorkspace(cwd);
  const progress = workspace === undefined ? undefined : await readProgress(workspace);
  const lessons = await loadLessons();
  const latest = lessons.find(({ number }) => number === progress?.session);
  const programOf = (lesson: Lesson) =>
    progress?.fromScratch && { program: plannedProgram(workspace!, lesson, latest) };
  return lessons.map((lesson) => ({
    number: lesson.number,
    title: lesson.title,
    system: lesson.system,
    chapters: chapterNumbers(lesson),
    state: stateOf(lesson.number, progress),
    current: progress?.session === lesson.number,
    ...(lesson.extension && trackOf(progress).hasExercises && { extension: lesson.extension }),
    ...programOf(lesson),
  }));
}

/** @param latest the session that was started last. A new program gets its language. */
function plannedProgram(
  workspace: string,
  lesson: Lesson,
  latest: Lesson | undefined,
): Required<CourseEntry>['program'] {
  if (programLanguage(workspace, lesson.system))
    return { kind: programKind(workspace, lesson), isNew: false };
  const language = (latest && programLanguage(workspace, latest.system)) ?? 'typescript';
  return { kind: lesson.project && isCourseLanguage(language) ? 'project' : 'empty', isNew: true };
}

/** What a session begins with, if that's a new program: `the next project`. */
export function beginningOf({ program }: CourseEntry): string | undefined {
  if (!program?.isNew) return undefined;
  return program.kind === 'project' ? 'the next project' : 'begins with an empty program';
}

/** The command that leads from a from-scratch folder to the guided course around it, if there is one. */
export async function wayToGuided(workspace: string, cwd: string): Promise<string | undefined> {
  const guided = courseFolderOf(workspace);
  if (guided === workspace || (await findWorkspace(guided)) !== guided) return undefined;
  return `cd ${shellWord(relative(cwd, guided) || '.')}, and then npx dsc`;
}

/**
 * The session to start next: the first one after the current session that the learner hasn't passed, or if
 * there's none, the first one overall. After a project, only other projects count.
 * @param after the current session's number, or 0
 * @returns undefined if the learner has passed all others
 */
export function entryAfter(entries: readonly CourseEntry[], after: number): CourseEntry | undefined {
  const isProject = ({ program }: CourseEntry) => program?.kind === 'project';
  const wantsProject = entries.some((entry) => entry.number === after && isProject(entry));
  const wanted = wantsProject ? entries.filter(isProject) : entries;
  const open = wanted.filter(({ state, number }) => state !== 'passed' && number !== after);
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
  if (!next) return courseFinished(context);
  const beginning = beginningOf(next);
  return [asTyped(`Next: dsc start session-${next.number}${beginning ? ` (${beginning})` : ''}`)];
}

/** After a guided system's last session, its extension. Otherwise, undefined. */
export function offerExtension({ lesson, track }: SessionTarget): Extension | undefined {
  return track.hasExercises ? lesson.extension : undefined;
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

/** Congratulates a learner who has passed all sessions, or all that have a project, and suggests what to do next. */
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
  const open = hasBuiltItAll && (await courseEntries(cwd)).find(({ state }) => state !== 'passed');
  if (open) rows.push([`dsc start session-${open.number}`, 'a whole program, without our plumbing']);
  const guided = await wayToGuided(workspace, cwd);
  if (guided) rows.push([guided, 'back to the guided course']);
  rows.push(['dsc book further-reading', 'papers, courses, and real systems']);
  return [
    paint.green.bold(
      open ? "There's no project left to build." : "You've passed every session and finished the course.",
    ),
    'Where to go from here:',
    ...renderTable(rows.map(([command, what]) => [`  ${command}`, paint.dim(what)])),
  ];
}

function stateOf(session: number, progress: Progress | undefined): CourseEntry['state'] {
  const own = progress?.sessions[session];
  if (!own) return 'open';
  return own.passedAt ? 'passed' : 'started';
}
