/** Notices when dsc itself isn't completely installed, as after a `git pull` that needs a new package. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { packagePath } from './package-root.ts';

/** The names of dsc's own packages that Node can't find. */
export function missingPackages(): string[] {
  const manifest = packagePath('package.json');
  const { resolve } = createRequire(manifest);
  const isInstalled = (name: string) =>
    resolve.paths(name)?.some((folder) => existsSync(join(folder, name, 'package.json')));
  const { dependencies } = JSON.parse(readFileSync(manifest, 'utf8'));
  return Object.keys(dependencies).filter((name) => !isInstalled(name));
}

/** Whether this copy of dsc has its sources, unlike a package that npm has installed. */
export function isClone(root = packagePath()): boolean {
  return existsSync(join(root, 'src', 'cli'));
}

/** One sentence about how to get missing packages. */
export function howToReinstall(): string {
  return isClone()
    ? `Run npm ci in dsc's clone, ${packagePath()}`
    : 'Install dsc again, as you did the first time.';
}
