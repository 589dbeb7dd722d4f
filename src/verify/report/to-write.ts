import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { NodeCode } from '../../course/lessons/languages.ts';
import { courseLanguages, exerciseFile } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { taskPlace } from '../../course/lessons/task-place.ts';
import { readStatements } from '../../course/source/statements.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { loadFunctions } from '../functions/load-functions.ts';
import type { ToWrite } from '../outcome.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';

/**
 * Finds the first stub among these exercises, and the function that contains it. That might not be the function that
 * was being judged, and it can be left over from an earlier session.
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
  const { id, file, number } = exercise;
  for (const language of new Set(courseLanguages(languages))) {
    const path = join(code[language], exerciseFile(file, language));
    const statements = readStatements(await readFile(path, 'utf8').catch(ifMissing('')), language);
    const stub = statements.find(({ text }) => NOT_IMPLEMENTED.exec(text)?.[1] === id);
    if (!stub) continue;
    const functions = (await loadFunctions(number, language)).filter(({ exercise }) => exercise === id);
    // The learner might have moved the stub into a helper.
    const around = functions.find((each) => stub.within.includes(each.id)) ?? functions[0];
    if (!around) continue;
    return {
      kind: 'to-write',
      name: around.id,
      property: around.property,
      place: `${path}:${stub.line}`,
      chapter: taskPlace(around),
      order,
    };
  }
  return undefined;
}
