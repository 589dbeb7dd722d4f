import { readFile } from 'node:fs/promises';
import { definitionLine } from '../../course/derive/our-versions.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadFunctions } from '../functions/load-functions.ts';
import type { Failure, ToWrite } from '../verdict.ts';

/**
 * Finds the function that a stub is in. An exercise can have several, and the one that ran into the stub might
 * only have called it.
 */
export async function findToWrite(
  { exercise, title, file: place }: NonNullable<Failure['unwritten']>,
  { number, exercises }: Lesson,
): Promise<ToWrite> {
  const [, path, line] = /^(.*):(\d+)$/.exec(place)!;
  const source = await readFile(path!, 'utf8').catch(() => '');
  const above = source.split('\n').slice(0, Number(line));
  const functions = await loadFunctions(number, path!.endsWith('.py') ? 'python' : 'typescript');
  const [nearest] = functions
    .filter((each) => each.exercise === exercise)
    .sort((one, other) => definitionLine(above, other.id) - definitionLine(above, one.id));
  const order = exercises.findIndex(({ id }) => id === exercise);
  return { name: nearest!.id, title, place, chapter: nearest!.chapter, order };
}
