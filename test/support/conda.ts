import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { cacheFolder } from '../../src/machine/files/cache-folder.ts';
import { withLock } from '../../src/machine/files/lock.ts';

/**
 * Installs Python from conda-forge with micromamba, unless it's already in the cache.
 * @param version `3.9`
 * @param platform conda's name for another platform: `win-64`
 * @returns the installation's folder
 */
export async function condaPython(version: string, platform?: string): Promise<string> {
  const folder = cacheFolder('test-pythons', `${version}-${platform ?? 'here'}`);
  const other = platform ? ['--platform', platform] : [];
  const install = async () => {
    if (existsSync(join(folder, 'conda-meta', 'history'))) return;
    await execa`micromamba create --yes --quiet --prefix ${folder} --channel conda-forge ${other} python=${version}`;
  };
  await withLock(cacheFolder('test-pythons'), 'micromamba', install, { waitMs: 300_000 });
  return folder;
}
