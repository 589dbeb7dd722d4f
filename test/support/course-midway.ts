import { join } from 'node:path';
import { updateProgress } from '../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../src/course/workspace/workspace.ts';
import { keepResults } from '../../src/session/saved-results.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const startedAt = '2026-12-16T10:00:00.000Z';
export const passedAt = '2026-12-17T10:00:00.000Z';

/** A course folder in session 3. The learner has passed two sessions, and has taken two hints in an incident. */
export async function courseMidway(): Promise<{ course: string; incident: string }> {
  const course = await createWorkspace(await temporaryFolder(), ['typescript']);
  await updateProgress(course, (progress) => {
    progress.session = 3;
    progress.sessions = {
      1: { startedAt, passedAt, passedIn: ['ts', 'py'], runs: 4, hints: { a: 2, b: 1 } },
      2: { startedAt, passedAt, runs: 3, hints: {} },
      3: { startedAt, runs: 0, hints: {} },
    };
    progress.quizzes = { '01-what-is-ds': { right: 5, of: 8 }, '02-message-passing': { right: 7, of: 8 } };
  });
  await keepResults(course, 1, [], true);
  const incident = join(course, 'on-call/session-1');
  await createWorkspace(incident, ['typescript'], { incident: 'session-1' });
  await updateProgress(incident, (progress) => {
    progress.session = 1;
    progress.sessions[1] = { startedAt: passedAt, runs: 0, hints: { reproduce: 2 } };
  });
  return { course, incident };
}
