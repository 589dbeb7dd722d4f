import { join } from 'node:path';
import { deriveTree } from '../../src/course/derive/derive-tree.ts';
import { exerciseFile, type Language } from '../../src/course/lessons/languages.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { writeTree } from '../../src/machine/files/files.ts';

interface Work {
  session?: number;
  language?: Language;
  /** How many of the files with exercises are solved. */
  solved?: number;
  /** Code for the end of the first of those files. */
  append?: string;
}

/** Writes what a learner hands in. By default, that's the untouched starter of session 1. */
export async function writeSubmission(folder: string, work: Work = {}): Promise<void> {
  const { session = 1, language = 'typescript', solved = 0, append = '' } = work;
  const tree = await deriveTree(language, { session, kind: 'starter' });
  const solution = await deriveTree(language, { session, kind: 'snapshot' });
  const { exercises } = await loadLesson(session);
  const files = [...new Set(exercises.map(({ file }) => exerciseFile(file, language)))];
  for (const file of files.slice(0, solved)) tree.set(file, solution.get(file)!);
  tree.set(files[0]!, tree.get(files[0]!) + append);
  await writeTree(join(folder, language), tree);
}
