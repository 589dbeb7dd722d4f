import { readProgress, sessionProgress, updateProgress } from '../../src/course/workspace/progress.ts';

export const currentSession = async (course: string) => (await readProgress(course)).session;

export async function markAsPassed(course: string, ...sessions: number[]): Promise<void> {
  await updateProgress(course, (progress) => {
    for (const session of sessions) sessionProgress(progress, session).passedAt = new Date().toISOString();
  });
}
