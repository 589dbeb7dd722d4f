import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { definitionLine } from '../../course/derive/our-versions.ts';
import type { NodeCode } from '../../course/lessons/languages.ts';
import { courseLanguages, exerciseFile } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { taskPlace } from '../../course/lessons/task-place.ts';
import { loadFunctions } from '../functions/load-functions.ts';
import type { ToWrite } from '../outcome.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';

/**
 * Finds the first stub of these exercises, and the function that it's in. That needn't be the function that ran
 * into it, and it can be left over from an earlier session.
 * @returns undefined if the nodes' code has no such stub
 */
export async function findToWrite(
  ids: readonly string[],
  { lesson, languages, code }: NodeCode & { lesson: Lesson },
): Promise<ToWrite | undefined> {
  const exercises = (await loadLessons())
    .filter(({ number, system }) => system === lesson.system && number <= lesson.number)
    .flatMap(({ number, exercises }) => exercises.map((exercise) => ({ ...exercise, number })));
  const order = exercises.findIndex(({ id }) => ids.includes(id));
  const exercise = exercises[order];
  if (!exercise) return undefined;
  const { id, title, file, number } = exercise;
  for (const language of new Set(courseLanguages(languages))) {
    const path = join(code[language], exerciseFile(file, language));
    const lines = (await readFile(path, 'utf8').catch(() => '')).split('\n');
    const line = lines.findIndex((text) => NOT_IMPLEMENTED.exec(text)?.[1] === id) + 1;
    if (line === 0) continue;
    const above = lines.slice(0, line);
    const [nearest] = (await loadFunctions(number, language))
      .filter(({ exercise }) => exercise === id)
      .sort((one, other) => definitionLine(above, other.id) - definitionLine(above, one.id));
    if (!nearest) continue;
    return {
      kind: 'to-write',
      name: nearest.id,
      title,
      place: `${path}:${line}`,
      chapter: taskPlace(nearest),
      order,
    };
  }
  return undefined;
}
