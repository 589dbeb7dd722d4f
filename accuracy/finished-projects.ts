import { readFile } from 'node:fs/promises';
import { exerciseFile, type Language } from '../src/course/lessons/languages.ts';
import type { Project } from '../src/course/lessons/lesson.ts';
import { packagePath } from '../src/machine/package-root.ts';

/** What a learner might write in place of a project's skeleton, by its path in the program's folder. */
export async function finishedFiles(language: Language, { files }: Project): Promise<Map<string, string>> {
  const finished = new Map<string, string>();
  for (const file of files) {
    const path = exerciseFile(file, language);
    finished.set(path, await readFile(packagePath('accuracy', 'projects', language, path), 'utf8'));
  }
  return finished;
}
