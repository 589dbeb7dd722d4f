import { join } from 'node:path';
import type { NodeCode } from '../../course/lessons/languages.ts';
import { courseLanguages, exerciseFile } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { taskPlace } from '../../course/lessons/task-place.ts';
import { loadFunctions } from '../functions/load-functions.ts';
import { sameName } from '../functions/names.ts';
import type { ToWrite } from '../outcome.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';
import { OwnWork } from './own-work.ts';

export interface ReachedStubs {
  /** The ids of the exercises whose stubs were called. */
  unwritten?: string[] | undefined;
  /** The lines of those stubs, as far as they're known. */
  stubLines?: number[] | undefined;
  /** See `ToWrite.call`. */
  stubCall?: ToWrite['call'];
}

/**
 * Finds the first stub that a run has reached, and the function that contains it. That might not be the function that
 * was being judged, and it can be left over from an earlier session.
 * @param judged the id of that function
 * @returns undefined if the nodes' code has no such stub
 */
export async function findToWrite(
  { unwritten: ids, stubLines = [], stubCall }: ReachedStubs,
  { lesson, languages, code }: NodeCode & { lesson: Lesson },
  judged = '',
): Promise<ToWrite | undefined> {
  if (!ids) return undefined;
  const exercises = (await loadLessons())
    .filter(({ number, system }) => system === lesson.system && number <= lesson.number)
    .flatMap(({ number, exercises }) => exercises.map((exercise) => ({ ...exercise, number })));
  const order = exercises.findIndex(({ id }) => ids.includes(id));
  const exercise = exercises[order];
  if (!exercise) return undefined;
  const { id, file, number } = exercise;
  for (const language of new Set(courseLanguages(languages))) {
    const path = exerciseFile(file, language);
    const work = await OwnWork.onStarter(code[language], language, number);
    const stubs = work.statementsIn(path).filter(({ text }) => NOT_IMPLEMENTED.exec(text)?.[1] === id);
    // Several functions can share an exercise.
    const reached = stubs.filter(({ line }) => stubLines.includes(line));
    const stub = reached.find(({ within }) => within[0] === judged) ?? reached[0] ?? stubs[0];
    if (!stub) continue;
    const functions = (await loadFunctions(number, language)).filter(({ exercise }) => exercise === id);
    // The learner might have moved the stub into a helper.
    const around = functions.find((each) => stub.within.includes(each.id)) ?? functions[0];
    if (!around) continue;
    const own = (await loadFunctions(lesson.number, language)).find((each) => sameName(each.id, judged));
    const isOther = own && !sameName(judged, around.id);
    const isAwaited =
      isOther &&
      (await OwnWork.onStarter(work.folder, language, lesson.number)).hasBegun(
        exerciseFile(own.file, language),
        judged,
      );
    const isBegun = work.hasBegun(path, around.id);
    return {
      kind: 'to-write',
      name: around.id,
      property: around.property,
      place: `${join(work.folder, path)}:${stub.line}`,
      isBegun,
      ...(isAwaited && { isAwaited }),
      ...(isBegun && !isOther && stubCall && { call: stubCall }),
      chapter: taskPlace(around),
      order,
    };
  }
  return undefined;
}
