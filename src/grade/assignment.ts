import { loadTasks, type Task } from '../course/derive/tasks.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import type { Track } from '../course/workspace/track.ts';
import { loadSuite, type Suite } from '../verify/suite.ts';

/** What a class was asked to do: one session, on one track. Functions have their TypeScript names in both languages. */
export interface Assignment extends Suite {
  lesson: Lesson;
  track: Track;
  /** The functions that learners write in this session. Empty on a track without exercises. */
  tasks: readonly Task[];
}

export async function loadAssignment(lesson: Lesson, track: Track): Promise<Assignment> {
  const tasks = track.hasExercises ? await loadTasks([lesson]) : [];
  const { functions, checks } = await loadSuite(track, lesson.number, 'typescript', 'project');
  // Earlier sessions have grades of their own. For a whole program, a stage that only projects get isn't judged.
  return { functions, checks: checks.filter(({ stage }) => !stage?.fromSession), lesson, track, tasks };
}
