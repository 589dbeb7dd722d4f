import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../src/machine/package-root.ts';
import { madeOnce } from './made-once.ts';

/**
 * Packs this checkout, once for all test files of a run, because packing rebuilds the book.
 * @returns the tarball's path
 */
export async function packedTarball(): Promise<string> {
  const folder = await madeOnce('tarball', (to) => execa({ cwd: packagePath() })`npm run tarball -- ${to}`);
  return join(folder, (await readdir(folder))[0]!);
}
