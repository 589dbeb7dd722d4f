import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { GUIDED, type Track } from '../../src/course/workspace/track.ts';
import { loadAssignment } from '../../src/grade/assignment.ts';
import { rubricOf, total } from '../../src/grade/rubric.ts';

/** A session's points, from its rubric. Slow tests use this instead of numbers, which a new exercise would change. */
export async function sessionPoints(session: number, track: Track = GUIDED) {
  const assignment = await loadAssignment(await loadLesson(session), track);
  const rubric = rubricOf(assignment);
  const itemWith = (id: string) => {
    const item = rubric.find((each) => each.id === id);
    if (!item) throw new Error(`session ${session} gives no points for ${id}`);
    return item;
  };
  return {
    rubric,
    tasks: assignment.tasks,
    total: total(rubric),
    /** The sum for these items. @throws Error if the rubric lacks one */
    of: (...ids: string[]) => total(ids.map(itemWith)),
    /** The sum for the functions that `writeSubmission` writes, with this number as `solved`. */
    ofFirst: (solved: number) => total(assignment.tasks.slice(0, solved).map(({ name }) => itemWith(name))),
  };
}
