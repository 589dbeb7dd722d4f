import { join } from 'node:path';
import { solutionOf } from '../../src/course/derive/derive-tree.ts';
import { extendedSolution } from '../../src/course/derive/extensions.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import { loadLessons } from '../../src/course/lessons/sessions.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { writeSubmission } from './submissions.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const EXTENSIONS = (await loadLessons()).flatMap(({ number, extension }) =>
  extension ? { session: number, id: extension.id } : [],
);

/** A course folder in which the session's functions are written, and a function that adds our answer. */
export async function readyToExtend(session: number, language: Language = 'typescript') {
  const course = await temporaryFolder();
  await writeSubmission(course, { session, language, solved: Infinity });
  const plain = await solutionOf(language, session);
  const changed = [...(await extendedSolution(language, session))].filter(
    ([path, text]) => plain.get(path) !== text,
  );
  return { course, changed, extend: () => writeTree(join(course, language), new Map(changed)) };
}
