import { join } from 'node:path';
import { readSkeleton } from '../../course/derive/derive-tree.ts';
import { snakeCase } from '../../course/derive/stub.ts';
import type { Language, NodeCode } from '../../course/lessons/languages.ts';
import { courseLanguages, exerciseFile } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { lineAt, readOutline } from '../../course/source/outline.ts';
import { wordsOf } from '../../course/source/words.ts';
import { readText } from '../../machine/files/files.ts';
import type { ToBuild } from '../outcome.ts';

/**
 * Finds a method of a project that this stage needs, and that's still as it was in the skeleton. Comments count as a
 * change, so that a design can do without the method.
 */
export async function findEmptyMethod(
  stageId: string,
  { lesson: { project }, languages, code }: NodeCode & { lesson: Lesson },
): Promise<ToBuild['stub']> {
  const [language] = courseLanguages(languages);
  if (!project || !language) return undefined;
  const needed = Object.keys(project.emptyUntil).filter((name) => project.emptyUntil[name] === stageId);
  for (const name of language === 'python' ? needed.map(snakeCase) : needed) {
    for (const file of project.files) {
      const path = join(code[language], exerciseFile(file, language));
      const theirs = readMethod((await readText(path)) ?? '', name, language);
      const empty = readMethod(await readSkeleton(file, language), name, language);
      if (theirs && theirs.words === empty?.words)
        return { name, place: `${path}:${theirs.line}`, isBegun: false };
    }
  }
  return undefined;
}

function readMethod(source: string, name: string, language: Language) {
  const methods = readOutline(source, language).declarations.flatMap(({ members }) => members);
  const method = methods.find((each) => each.name === name);
  if (!method) return undefined;
  const words = wordsOf(source.slice(method.from, method.to), undefined).join(' ');
  return { words, line: lineAt(source, method.nameAt) };
}
