/** What the learner has done in each session, for `dsc list`. */
import { basename } from 'node:path';
import type { Score } from '../../course/lessons/quiz.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import type { Progress } from '../../course/workspace/progress.ts';
import type { SessionProgress } from '../../course/workspace/progress-log.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { type IncidentProgress, startedIncidents } from '../../on-call/incident-progress.ts';
import { readProgressWithRuns } from '../../session/saved-results.ts';
import { type CourseEntry, courseEntries } from './course-entries.ts';
import { type ProjectProgress, projectProgress } from './project-progress.ts';

export interface CourseReport {
  /** This and `progress` are undefined if there's no course folder. */
  workspace: string | undefined;
  progress: Progress | undefined;
  sessions: SessionReport[];
  projects: ProjectProgress[];
}

/** The fields of `SessionProgress` are missing until the session is started. */
export interface SessionReport extends CourseEntry, Partial<SessionProgress> {
  /** The best results in its chapters' quizzes, added up. Undefined if none was taken. */
  quiz: Score | undefined;
  /** The incidents on this session's code that the learner has started. */
  incidents: IncidentProgress[];
}

/** @throws UserError if the course folder's own progress can't be read */
export async function courseReport(cwd: string): Promise<CourseReport> {
  const workspace = await findWorkspace(cwd);
  const progress = workspace === undefined ? undefined : await readProgressWithRuns(workspace);
  const incidents = await startedIncidents(cwd);
  const lessons = await loadLessons();
  const sessions = (await courseEntries(cwd)).map((entry) => {
    const { chapters } = lessons.find(({ number }) => number === entry.number)!;
    const scores = chapters.flatMap((page) => progress?.quizzes[basename(page, '.md')] ?? []);
    return {
      ...entry,
      ...progress?.sessions[entry.number],
      quiz: addScores(scores),
      incidents: incidents.filter(({ session }) => session === entry.number),
    };
  });
  return { workspace, progress, sessions, projects: await projectProgress(cwd) };
}

/** How many hints were shown in all of these sessions and incidents. */
export function countHints(...all: readonly Partial<SessionProgress>[]): number {
  return sum(all.flatMap(({ hints = {} }) => Object.values(hints)));
}

function addScores(scores: readonly Score[]): Score | undefined {
  if (scores.length === 0) return undefined;
  return { right: sum(scores.map((score) => score.right)), of: sum(scores.map((score) => score.of)) };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
