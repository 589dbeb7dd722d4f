/** Decides which test files share their processes, and with those, the modules that they've loaded. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packagePath } from '../../src/machine/package-root.ts';
import { withSlashes } from '../../src/machine/system.ts';

/** A file gets a process of its own if it's listed here, or if it imports a helper that is. */
const CHANGE_THEIR_PROCESS = [
  // Commands remember what they've found out about the machine, and tests give them made-up ones.
  'test/support/dsc.ts',
  // A thread that has entered the simulation can't leave it.
  'test/support/simulated-node.ts',
].map((path) => packagePath(path));

/** `vi` replaces modules, clocks, and variables. */
const IMPORTS_VI = /^import {[^}]*\bvi\b[^}]*} from 'vitest'/m;

const RELATIVE_IMPORT = /(?<=\bfrom ')\.[./\w-]+\.ts(?=';$)/gm;

/** The unit tests that leave their process as they found it, as paths in this checkout. `leaves-no-state.ts` checks that. */
export function sharingFiles(): string[] {
  return globSync('test/quick/unit/**/*.test.ts', { cwd: packagePath() })
    .filter((file) => !changesProcess(packagePath(file)))
    .map(withSlashes);
}

function changesProcess(file: string, seen = new Set<string>()): boolean {
  if (seen.has(file) || !file.startsWith(packagePath('test'))) return false;
  seen.add(file);
  const source = readFileSync(file, 'utf8');
  if (CHANGE_THEIR_PROCESS.includes(file) || IMPORTS_VI.test(source)) return true;
  const imported = (source.match(RELATIVE_IMPORT) ?? []).map((path) => join(dirname(file), path));
  return imported.filter(existsSync).some((each) => changesProcess(each, seen));
}
