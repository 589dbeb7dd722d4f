/** Learners know the packages that they've installed, but not the ones that those depend on. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The package that a file belongs to: `got` for `node_modules/got/index.js`. Undefined for the learner's own files. */
export function packageOf(file: string): string | undefined {
  return /.*node_modules\/((?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1];
}

/**
 * Finds the package in the learner's `package.json` that's responsible for what some code does.
 * @param folder the learner's code
 * @param running the packages on the call stack, innermost first
 * @returns the first of them that's listed, or else a listed one that depends on them, or else the outermost one
 */
export function directPackage(folder: string, running: readonly string[]): string | undefined {
  const outermost = running.at(-1);
  if (outermost === undefined) return undefined;
  const listed = dependenciesOf(folder);
  const direct = running.find((name) => listed.includes(name));
  return direct ?? listed.find((name) => withDependencies(name, folder).has(outermost)) ?? outermost;
}

/** The names of a package and of all that it depends on, directly or not. @param importer the folder that imports it */
function withDependencies(name: string, importer: string, found = new Set<string>()): Set<string> {
  if (found.has(name)) return found;
  found.add(name);
  const folder = findInstalled(name, importer);
  if (folder) for (const next of dependenciesOf(folder)) withDependencies(next, folder, found);
  return found;
}

function findInstalled(name: string, from: string): string | undefined {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  return from === dirname(from) ? undefined : findInstalled(name, dirname(from));
}

/** None if the folder has no valid `package.json`. */
function dependenciesOf(folder: string): string[] {
  try {
    const { dependencies, optionalDependencies } = JSON.parse(
      readFileSync(join(folder, 'package.json'), 'utf8').trim(),
    );
    return Object.keys({ ...dependencies, ...optionalDependencies });
  } catch {
    return [];
  }
}
