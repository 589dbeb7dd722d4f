import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { addedDependencies } from '../../course/workspace/node-packages.ts';
import { addedRequirements } from '../../machine/python.ts';
import { withSlashes } from '../../machine/system.ts';
import { isLeftOut, listSourceFiles } from '../code-version.ts';
import type { Build } from '../compose/model.ts';
import { readDockerignore } from './dockerignore.ts';
import type { Manifest } from './purpose.ts';

/** What's in the code's folder. In paths, that folder counts as `/`. */
export interface ContextFiles {
  /** All source files. */
  files: string[];
  /** Those that a build gets. */
  sent: string[];
  /** Whether a build gets this path. Unlike `sent`, this includes empty folders, and files that aren't sources. */
  has(path: string): boolean;
  /** The manifests that list more than the course's packages. */
  manifests: Manifest[];
  hasBuildScript: boolean;
  hasDevDependencies: boolean;
}

export async function readContext(build: Build): Promise<ContextFiles> {
  const read = (name: Manifest) => readFile(join(build.context, name)).catch(() => Buffer.alloc(0));
  const files = (await listSourceFiles(build.context)).map((path) => `/${withSlashes(path)}`);
  const { ignores } = await readDockerignore(build);
  const packageJson = String(await read('package.json'));
  const { scripts, devDependencies } = parseLeniently(packageJson);
  const manifests: Manifest[] = [];
  if (addedDependencies(packageJson).length > 0) manifests.push('package.json');
  if (addedRequirements(await read('requirements.txt')).length > 0) manifests.push('requirements.txt');
  return {
    files,
    sent: files.filter((path) => !ignores(path.slice(1))),
    has(path) {
      const names = path.slice(1).split('/');
      if (names.some((name) => isLeftOut(name, names[0] ?? ''))) return false;
      return path === '/' || (existsSync(join(build.context, path)) && !ignores(path.slice(1)));
    },
    manifests,
    hasBuildScript: Boolean(scripts?.build),
    hasDevDependencies: Object.keys(devDependencies ?? {}).length > 0,
  };
}

/** Node and npm explain a damaged package.json themselves. */
function parseLeniently(text: string): { scripts?: { build?: string }; devDependencies?: object } {
  try {
    return JSON.parse(text.trim()) ?? {};
  } catch {
    return {};
  }
}
