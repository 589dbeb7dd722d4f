import { isUntouched } from '../../course/workspace/session-languages.ts';
import type { SessionTarget } from '../../session/session-target.ts';

/** A line for someone who's only looking around, or none once they've begun the session's exercises. */
export async function offerSolution({ workspace, lesson }: SessionTarget): Promise<string[]> {
  if (!(await isUntouched(workspace, lesson))) return [];
  return [`To run our solution: dsc start session-${lesson.number} --solution`];
}
