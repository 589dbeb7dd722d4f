import { exerciseFile } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { readOutline, scopesOf } from '../source/outline.ts';
import { solutionFiles } from './derive-tree.ts';
import { loadExerciseTexts } from './exercise-texts.ts';
import { splitSteps } from './stub.ts';

/** A function that learners write. */
export interface Task {
  session: number;
  /** In TypeScript. */
  name: string;
  /** Without an extension: `messaging/retry`. */
  file: string;
  /** Markdown from the session's `exercises.md`, for `inLanguage`. */
  text: string;
  /** The recipe, in the same format, if the text only states a goal. */
  steps: string | undefined;
}

/** The functions that learners write in these sessions, in the order in which dsc asks for them. */
export async function loadTasks(lessons: readonly Lesson[]): Promise<Task[]> {
  const [files, texts] = await Promise.all([solutionFiles('typescript'), loadExerciseTexts()]);
  return lessons.flatMap(({ number: session, exercises }) =>
    exercises.flatMap(({ id, file }) => {
      const source = files.get(exerciseFile(file, 'typescript')) ?? '';
      const gaps = [...source.matchAll(new RegExp(`// @exercise ${session} ${id}$`, 'gm'))];
      const functions = scopesOf(readOutline(source, 'typescript'))
        .flatMap(({ declarations }) => declarations)
        .filter(({ kind }) => kind === 'function');
      return gaps.map(({ index }, gap) => {
        const name = functions.find(({ from, to }) => from < index && index < to)?.name ?? '';
        return { session, name, file, ...splitSteps(texts.get(id)?.[gap] ?? '') };
      });
    }),
  );
}
