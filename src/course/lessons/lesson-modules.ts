/** The modules in `lessons/`, by the absolute path of their source. In a bundle, those files don't exist. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, posix, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packagePath } from '../../machine/package-root.ts';
import { withSlashes } from '../../machine/system.ts';

/**
 * A bundle adds a function for each module that it has, under a key like `lessons/session-01/lesson.ts`.
 * Empty if dsc runs from its sources.
 */
export const bundledLessons = new Map<string, () => Promise<unknown>>();

export function importLessonModule<Module>(file: string): Promise<Module> {
  return (bundledLessons.get(keyOf(file))?.() as Promise<Module>) ?? import(pathToFileURL(file).href);
}

export function hasLessonModule(file: string): boolean {
  return bundledLessons.size > 0 ? bundledLessons.has(keyOf(file)) : existsSync(file);
}

/** The names of the modules in a folder, without `.ts`. */
export function lessonModulesIn(folder: string): string[] {
  const key = keyOf(folder);
  const bundled = [...bundledLessons.keys()].filter((file) => posix.dirname(file) === key);
  const files = bundledLessons.size > 0 ? bundled : readdirSync(folder);
  return files.filter((file) => file.endsWith('.ts')).map((file) => basename(file, '.ts'));
}

function keyOf(path: string): string {
  return withSlashes(relative(packagePath(), path));
}
