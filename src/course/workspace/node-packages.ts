import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { removeLeftovers, temporaryName } from '../../machine/files/atomic-write.ts';
import { move, removeFolder } from '../../machine/files/files.ts';
import { runInstaller } from '../../machine/installer.ts';

const require = createRequire(import.meta.url);

/** The packages that TypeScript nodes import, which are the `dependencies` in the solutions' package.json. */
const NEEDED_BY_NODES = ['ws'];

/** Changes neither `package.json` nor its lock file. */
export const NPM_INSTALL = ['npm', 'install', '--no-save', '--no-audit', '--no-fund', '--fetch-retries=1'];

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

/** What a `package.json` needs to build and run that dsc doesn't provide, each with its version. None if it isn't valid. */
export function addedDependencies(manifest: string): [name: string, version: string][] {
  try {
    const { dependencies, devDependencies, scripts } = JSON.parse(manifest.trim());
    const needed = { ...(scripts?.build && devDependencies), ...dependencies };
    return Object.entries<string>(needed).filter(([name]) => !NEEDED_BY_NODES.includes(name));
  } catch {
    return [];
  }
}

/**
 * Runs `npm install` in a folder with code, if its `package.json` lists packages that dsc hasn't installed there yet.
 * @throws UserError `packages-not-installed`; the signal's reason
 */
export async function installDependencies(
  folder: string,
  report: (step: string) => void,
  signal?: AbortSignal,
): Promise<void> {
  const read = (path: string) => readFile(path, 'utf8').catch(() => '');
  const manifest = join(folder, 'package.json');
  const modules = join(folder, 'node_modules');
  const receipt = join(modules, '.dsc-installed');
  const wanted = addedDependencies(await read(manifest)).join('\n');
  if (wanted === (await read(receipt))) return;
  // `dsc grade` sets this for its judges, which can't install anything.
  const ready = process.env.DSC_READY_NODE_MODULES;
  if (ready) return existsSync(modules) ? undefined : symlink(ready, modules, 'junction');
  report('installing the packages in package.json');
  await runInstaller([...NPM_INSTALL, '--prefix', folder], manifest, { signal });
  await mkdir(modules, { recursive: true });
  await writeFile(receipt, wanted);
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
