import { updateProgress } from '../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../src/course/workspace/workspace.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** A course folder in session 8, where the quiz of its first chapter is answered. */
export async function inSession8(): Promise<string> {
  const workspace = await createWorkspace(await temporaryFolder(), ['python']);
  await updateProgress(workspace, (progress) => {
    progress.session = 8;
    progress.quizzes = { '11-what-is-consensus': { right: 2, of: 6 } };
  });
  return workspace;
}
