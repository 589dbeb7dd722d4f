import { join } from 'node:path';

/** Whether this code runs from `dist/bundle/` rather than from `src/`. */
export const isBundled = import.meta.filename.endsWith('.js');

/** Both `src/machine/` and `dist/bundle/` are two levels below it. */
const root = join(import.meta.dirname, '../..');

/**
 * Finds one of dsc's own files. Other modules can't use their `import.meta` for that, because bundling moves them.
 * @param parts a path inside this package, e.g. `compose/01-queue`
 * @returns the absolute path
 */
export function packagePath(...parts: string[]): string {
  return join(root, ...parts);
}

/** The folder with the lessons. */
export function lessonsPath(...parts: string[]): string {
  return packagePath('lessons', ...parts);
}
