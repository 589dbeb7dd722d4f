import type { Project } from '../../course/lessons/lesson.ts';
import { loadLesson, loadLessons } from '../../course/lessons/sessions.ts';
import { programKind } from '../../course/workspace/programs.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findFromScratch } from '../../course/workspace/workspace.ts';
import { readResults } from '../../session/saved-results.ts';
import type { CourseEntry } from './course-entries.ts';

export interface ProjectProgress extends Pick<Project, 'title' | 'sessions'> {
  state: CourseEntry['state'];
  /** Those of all its sessions together. Absent until it's started. */
  stages?: { passed: number; of: number };
}

/** Each project's progress in the from-scratch folder. A program that began empty counts, too. */
export async function projectProgress(cwd: string): Promise<ProjectProgress[]> {
  const workspace = await findFromScratch(cwd);
  const progress = workspace ? (await readProgress(workspace)).sessions : {};
  const results = workspace ? await readResults(workspace) : undefined;
  const projects = new Set((await loadLessons()).flatMap(({ project }) => project ?? []));
  const all = [...projects].map(async ({ title, sessions }): Promise<ProjectProgress> => {
    if (!sessions.some((session) => progress[session])) return { title, sessions, state: 'open' };
    const { loadStages, repeatedId } = await import('../../verify/load-checks.ts');
    const last = sessions.at(-1)!;
    const kind = programKind(workspace!, await loadLesson(last));
    // A project's last session includes the others.
    const isPassed = (kind === 'project' ? [last] : sessions).every((session) => progress[session]?.passedAt);
    const stages = { passed: 0, of: 0 };
    for (const session of sessions) {
      for (const { id } of await loadStages(session, kind)) {
        const atFirst = progress[session]?.passedAt || results?.sessions[session]?.[id] === 'pass';
        const again = results?.sessions[last]?.[repeatedId(session, id)];
        stages.of += 1;
        if (isPassed || again === 'pass' || (atFirst && again !== 'fail')) stages.passed += 1;
      }
    }
    return { title, sessions, state: isPassed ? 'passed' : 'started', stages };
  });
  return Promise.all(all);
}
