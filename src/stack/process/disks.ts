/** Reads the data of local processes. A disk is a folder, with a folder for each service. */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { withSlashes } from '../../machine/system.ts';
import type { DiskFile } from '../runtime.ts';

/** All files below a folder, by relative path. None if there's no such folder. */
export async function* filesIn(folder: string): AsyncIterable<[path: string, content: Buffer]> {
  for (const entry of await readdir(folder, { recursive: true, withFileTypes: true }).catch(ifMissing([]))) {
    const file = join(entry.parentPath, entry.name);
    // A running node can delete a file at any moment.
    const content = entry.isFile() && (await readFile(file).catch(ifMissing(undefined)));
    if (content) yield [withSlashes(relative(folder, file)), content];
  }
}

/** See `Runtime.readDisk`. */
export async function* readDiskFolder(folder: string): AsyncIterable<DiskFile> {
  for await (const [inDisk, content] of filesIn(folder)) {
    const [service = '', ...parts] = inDisk.split('/');
    yield { service, path: parts.join('/'), content };
  }
}
