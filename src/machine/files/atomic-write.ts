import { randomBytes } from 'node:crypto';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { move, nameFile, removeFolder } from './files.ts';

/** The mode of a file with a secret: only its owner can read it. On Windows, the folder's permissions apply. */
export const PRIVATE = 0o600;

/**
 * Writes a file atomically: even after a crash, readers find either the old content or the new.
 * The folder must exist.
 * @param mode permission bits of the new file
 */
export async function atomicWrite(file: string, content: string | Uint8Array, mode = 0o666): Promise<void> {
  const aside = join(dirname(file), temporaryName(basename(file)));
  try {
    await writeFile(aside, content, { flag: 'wx', mode, flush: true });
    await move(aside, file);
  } catch (error) {
    // The first error is the one to report.
    await rm(aside, { force: true }).catch(() => {});
    throw nameFile(error, file);
  }
}

/** A hidden name in the same folder, so that the rename stays on one file system. */
export function temporaryName(name: string): string {
  return `.${name}.${randomBytes(4).toString('hex')}.dsc-tmp`;
}

/** Removes temporary files that a crash left behind. Call it only if no one else is writing this file. */
export async function removeLeftovers(file: string): Promise<void> {
  for (const name of await readdir(dirname(file))) {
    const leftover = name.startsWith(`.${basename(file)}.`) && name.endsWith('.dsc-tmp');
    if (leftover) await removeFolder(join(dirname(file), name));
  }
}
