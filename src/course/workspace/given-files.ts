import { deriveTree } from '../derive/derive-tree.ts';
import { exerciseFile, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import type { GivenFile } from './write-files.ts';

/**
 * A session's starter code in one language, as dsc writes it into a workspace.
 * @param source this package's root
 * @param lessons all lessons, because files with an exercise from any session belong to the learner
 */
export async function starterFiles(
  source: string,
  lesson: Lesson,
  language: Language,
  lessons: readonly Lesson[],
): Promise<GivenFile[]> {
  const exercises = new Set(
    lessons.flatMap((each) => each.exercises).map((each) => exerciseFile(each.file, language)),
  );
  const tree = await deriveTree(language, { session: lesson.number, kind: 'starter' }, source);
  return [...tree].map(([path, text]) => ({
    path: `${language}/${path}`,
    content: Buffer.from(text),
    exercise: exercises.has(path),
  }));
}
