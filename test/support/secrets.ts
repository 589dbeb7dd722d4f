import { readFile, stat } from 'node:fs/promises';
import { relative } from 'node:path';
import { withSlashes } from '../../src/machine/system.ts';
import { filesBelow } from './files-below.ts';

/** The permissions of each file in a folder that contains a secret, in octal, by the file's path in that folder. */
export async function filesWith(secret: string, folder: string): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  for (const file of await filesBelow(folder)) {
    if (!(await readFile(file)).includes(secret)) continue;
    const { mode } = await stat(file);
    found[withSlashes(relative(folder, file))] = (mode & 0o777).toString(8);
  }
  return found;
}
