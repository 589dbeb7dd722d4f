/** The book's sources that take longer to parse than a page takes to show. The bundle has them as JSON. */
import { readFile } from 'node:fs/promises';
import { type CodeRegion, deriveRegions } from '../../course/derive/derive-tree.ts';
import { loadPythonNames } from '../../course/derive/python-names.ts';
import { loadTasks, type Task } from '../../course/derive/tasks.ts';
import type { Chapter } from '../../course/lessons/chapter.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Problem } from '../../course/lessons/problem.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { BUNDLE_FOLDER } from '../../machine/bundle/programs.ts';
import { isBundled, packagePath } from '../../machine/package-root.ts';

export const BUNDLED_SOURCES = packagePath(BUNDLE_FOLDER, 'book-sources.json');

/** As in `Sources`, but with the entries of each map. */
interface ParsedSources {
  regions: Record<Language, [string, CodeRegion][]>;
  chapters: Chapter[];
  tasks: Task[];
  pythonNames: [string, string][];
  problems: Problem[];
}

/**
 * Each file that this parses has to be in scripts/bundle/sources.ts, so that an edit makes the bundle outdated.
 * @throws Error if a solution's markers are wrong
 */
export async function loadParsedSources(): Promise<ParsedSources> {
  if (isBundled) return JSON.parse(await readFile(BUNDLED_SOURCES, 'utf8'));
  const { readChapters } = await import('../../course/lessons/read-chapters.ts');
  return {
    ...(await readChapters()),
    regions: {
      typescript: [...(await deriveRegions('typescript'))],
      python: [...(await deriveRegions('python'))],
    },
    tasks: await loadTasks(await loadLessons()),
    pythonNames: [...(await loadPythonNames())],
  };
}
