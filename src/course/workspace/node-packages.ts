import { existsSync } from 'node:fs';
import { cp, mkdir } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { removeLeftovers, temporaryName } from '../../machine/files/atomic-write.ts';
import { move, removeFolder } from '../../machine/files/files.ts';

const require = createRequire(import.meta.url);

/** The packages that TypeScript nodes import, which are the `dependencies` in the solutions' package.json. */
const NEEDED_BY_NODES = ['ws'];

/** Types for editors. */
const TYPES = ['@types/node', '@types/ws'];

/** @returns the folder of one of dsc's own packages */
export function nodePackagePath(name: string): string {
  return dirname(require.resolve(`${name}/package.json`));
}

/** @returns the folder of each package that nodes import, by name */
export function nodePackages(): Map<string, string> {
  return new Map(NEEDED_BY_NODES.map((name) => [name, nodePackagePath(name)]));
}

/**
 * Copies the packages that nodes import into a folder's node_modules, so that nodes run offline.
 * @param folder a folder that contains the nodes' code
 */
export async function installNodePackages(folder: string): Promise<void> {
  for (const [name, from] of nodePackages()) await copyPackage(from, join(folder, 'node_modules', name));
}

/** Copies types for Node and for the nodes' packages into a folder's node_modules, so that editors show no false errors. */
export async function installTypes(folder: string): Promise<void> {
  for (const name of TYPES) await copyPackage(nodePackagePath(name), join(folder, 'node_modules', name));
  const undici = createRequire(join(nodePackagePath('@types/node'), 'package.json'));
  const undiciTypes = dirname(undici.resolve('undici-types/package.json'));
  await copyPackage(undiciTypes, join(folder, 'node_modules', 'undici-types'));
}

/** Leaves an existing package alone, because the learner might have installed another version. */
async function copyPackage(from: string, to: string): Promise<void> {
  if (existsSync(to)) return;
  const aside = join(dirname(to), temporaryName(basename(to)));
  await mkdir(dirname(to), { recursive: true });
  await removeLeftovers(to);
  try {
    await cp(from, aside, { recursive: true, dereference: true });
    await move(aside, to);
  } finally {
    await removeFolder(aside);
  }
}
