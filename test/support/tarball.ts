import { mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { withLock } from '../../src/machine/files/lock.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/**
 * Packs this checkout, once for all test files of a run, because packing rebuilds the book.
 * @returns the tarball's path
 */
export async function packedTarball(): Promise<string> {
  const folder = packagePath('dist', 'packed', String(process.ppid));
  const pack = async () => {
    if ((await readdir(folder).catch(() => [])).length === 0) {
      await rm(dirname(folder), { recursive: true, force: true });
      await mkdir(folder, { recursive: true });
      await execa('npm', ['pack', '--pack-destination', folder], { cwd: packagePath() });
    }
    return join(folder, (await readdir(folder))[0]!);
  };
  await mkdir(packagePath('dist'), { recursive: true });
  return withLock(packagePath('dist'), 'npm pack', pack, { name: '.pack.lock', waitMs: 300_000 });
}
