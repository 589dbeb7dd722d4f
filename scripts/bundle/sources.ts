import { globSync, statSync } from 'node:fs';
import { packagePath } from '../../src/machine/package-root.ts';
import { withSlashes } from '../../src/machine/system.ts';

/** Where the build records `describeSources`, for `bin/dsc.js`. */
export const SOURCES_FILE = packagePath('dist/bundle-sources.json');

/** Nothing imports a new session, check, or chapter, so only its folder shows that it was added. */
const SOURCES = [
  '{src,lessons,scripts/bundle}/**/*.{ts,tsx,css}',
  'lessons',
  'lessons/*/',
  'lessons/*/{checks,chapters}',
  'lessons/*/{chapters/*.yaml,exercises.md}',
  '{solutions,python/solutions}/**/*.{ts,py}',
  'package-lock.json',
];

/** Paths in this package, sorted and with forward slashes. */
export function findPaths(patterns: string[]): string[] {
  return globSync(patterns, { cwd: packagePath() }).map(withSlashes).sort();
}

/** Everything that the bundle is made from, as JSON: a list of `[path, size in bytes, time of last change in ms]`. */
export function describeSources(): string {
  const described = findPaths(SOURCES).map((path) => {
    const { size, mtimeMs } = statSync(packagePath(path));
    return [path, size, mtimeMs];
  });
  return JSON.stringify(described);
}
