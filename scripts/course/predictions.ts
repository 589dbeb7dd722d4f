import { readFile } from 'node:fs/promises';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadChapters } from '../../src/course/lessons/read-chapters.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/** Every session must have a fault to predict in one of its chapters. */
export async function checkPredictions(session: number): Promise<Problem[]> {
  const chapters = (await loadChapters()).filter((chapter) => chapter.session === session);
  for (const { page } of chapters) {
    const lines = (await readFile(packagePath('book/src', page), 'utf8')).split('\n');
    if (lines.includes('> [!PREDICT]')) return [];
  }
  const message = "none of the session's chapters has a [!PREDICT] for `dsc chaos --predict`";
  return [{ file: `lessons/${sessionFolder(session)}/predictions.ts`, line: 1, message }];
}
