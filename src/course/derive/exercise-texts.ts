import { readFile } from 'node:fs/promises';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { lessonsPath } from '../../machine/package-root.ts';
import { availableSessions, sessionFolder } from '../lessons/sessions.ts';

/** The texts of each exercise, by id: one for each gap in the code, in order. */
export type ExerciseTexts = ReadonlyMap<string, readonly string[]>;

/** Reads every session's `exercises.md`. */
export async function loadExerciseTexts(): Promise<ExerciseTexts> {
  const files = (await availableSessions()).map((session) =>
    readFile(lessonsPath(sessionFolder(session), 'exercises.md'), 'utf8').catch(ifMissing('')),
  );
  return new Map((await Promise.all(files)).flatMap((text) => [...readExerciseTexts(text)]));
}

/** `## <id>` starts an exercise, and `---` starts its next gap. Text above the first exercise is ignored. */
export function readExerciseTexts(markdown: string): ExerciseTexts {
  const [, ...sections] = markdown.split(/^## /m);
  return new Map(
    sections.map((section) => {
      const [id = '', ...lines] = section.split('\n');
      const texts = lines.join('\n').split(/^---$/m);
      return [id.trim(), texts.map((text) => text.trim())];
    }),
  );
}
